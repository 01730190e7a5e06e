package dev.latchkey.backup.internal;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.asm.ClassReader;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.io.Resource;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.core.type.classreading.MetadataReaderFactory;

/**
 * The texts in code that may contain references: each {@code @Value} of a bean, which may come from
 * a library, and each constant in the application's own packages.
 */
final class CodeTexts {

  private static final Logger logger = LoggerFactory.getLogger(CodeTexts.class);

  /** The tag of a text in the constant pool of a class file. */
  private static final int UTF8 = 1;

  private final Set<String> texts = new TreeSet<>();
  private final Set<String> beanClasses = new HashSet<>();

  private CodeTexts() {}

  static Set<String> of(ConfigurableApplicationContext context) {
    CodeTexts code = new CodeTexts();
    code.readBeans(context.getBeanFactory());
    if (AutoConfigurationPackages.has(context)) {
      AutoConfigurationPackages.get(context).forEach(each -> code.readPackage(each, context));
    }
    code.texts.removeIf(each -> each.indexOf('@') < 0);
    return code.texts;
  }

  private void readBeans(ConfigurableListableBeanFactory beans) {
    for (String name : beans.getBeanDefinitionNames()) {
      try {
        readAnnotations(beans.getType(name, /* allowFactoryBeanInit= */ false));
      } catch (RuntimeException | LinkageError ex) { // Spring cannot inject such a class either
        logger.debug("Cannot search bean {} for references: {}", name, ex.getClass().getName());
      }
    }
    if (beans.getParentBeanFactory() instanceof ConfigurableListableBeanFactory parent) {
      readBeans(parent);
    }
  }

  private void readAnnotations(@Nullable Class<?> type) {
    if (type == null || !beanClasses.add(type.getName())) {
      return;
    }
    readAnnotations(type.getSuperclass());
    readValues(type.getDeclaredFields());
    readValues(type.getDeclaredMethods());
    readValues(type.getDeclaredConstructors());
  }

  private void readValues(AnnotatedElement[] elements) {
    for (AnnotatedElement each : elements) {
      Stream.ofNullable(AnnotatedElementUtils.getMergedAnnotation(each, Value.class))
          .forEach(it -> texts.add(it.value()));
      if (each instanceof Executable executable) {
        readValues(executable.getParameters());
      }
    }
  }

  private void readPackage(String name, ConfigurableApplicationContext context) {
    MetadataReaderFactory readers = MetadataReaderFactory.create(context);
    String classes = name.isEmpty() ? "*.class" : name.replace('.', '/') + "/**/*.class";
    try {
      for (Resource each : context.getResources("classpath*:" + classes)) {
        AnnotationMetadata type = readers.getMetadataReader(each).getAnnotationMetadata();
        boolean isInactive =
            type.isAnnotated(Conditional.class.getName())
                && !beanClasses.contains(type.getClassName());
        if (!isInactive) {
          readConstants(each.getContentAsByteArray());
        }
      }
    } catch (IOException | RuntimeException ex) { // the keys are worth saving anyway
      logger.warn(
          "Cannot search package {} for references, so the backup may lack secrets: {}",
          name,
          ex.toString());
    }
  }

  private void readConstants(byte[] file) throws IOException {
    ClassReader reader = new ClassReader(file);
    for (int i = 1; i < reader.getItemCount(); i++) {
      int offset = reader.getItem(i); // zero for the second half of a long or a double
      if (offset > 0 && file[offset - 1] == UTF8) {
        texts.add(
            new DataInputStream(new ByteArrayInputStream(file, offset, file.length - offset))
                .readUTF());
      }
    }
  }
}
