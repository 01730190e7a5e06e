package dev.latchkey.jpa.column.internal;

import java.io.IOException;
import java.io.InputStream;
import java.lang.annotation.Annotation;
import java.lang.reflect.Member;
import org.jspecify.annotations.Nullable;
import org.springframework.asm.AnnotationVisitor;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.FieldVisitor;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.asm.Type;
import org.springframework.util.ClassUtils;

/**
 * Finds out whether an annotation states an element. Reflection returns the default of an omitted
 * element, so only the class file shows the difference.
 */
public final class StatedElement extends ClassVisitor {

  private final String member;
  private final String descriptor;
  private final String path;
  private boolean isStated;

  private StatedElement(String member, String descriptor, String path) {
    super(SpringAsmInfo.ASM_VERSION);
    this.member = member;
    this.descriptor = descriptor;
    this.path = path;
  }

  /**
   * Returns whether the annotation on a field or a getter states an element.
   *
   * @param path such as {@code scale}, or {@code index.keyset} in a nested annotation
   */
  public static boolean isOn(Member member, Class<? extends Annotation> annotation, String path) {
    Class<?> owner = member.getDeclaringClass();
    StatedElement visitor =
        new StatedElement(member.getName(), Type.getDescriptor(annotation), path);
    try (InputStream file = owner.getResourceAsStream(ClassUtils.getClassFileName(owner))) {
      new ClassReader(file).accept(visitor, ClassReader.SKIP_CODE);
    } catch (IOException ex) {
      return false; // a native image has no class files
    }
    return visitor.isStated;
  }

  @Override
  public FieldVisitor visitField(
      int access,
      String name,
      String descriptor,
      @Nullable String signature,
      @Nullable Object value) {
    return new FieldVisitor(api) {
      @Override
      public @Nullable AnnotationVisitor visitAnnotation(String type, boolean isVisible) {
        return annotation(name, type);
      }
    };
  }

  @Override
  public MethodVisitor visitMethod(
      int access,
      String name,
      String descriptor,
      @Nullable String signature,
      String @Nullable [] exceptions) {
    return new MethodVisitor(api) {
      @Override
      public @Nullable AnnotationVisitor visitAnnotation(String type, boolean isVisible) {
        return annotation(name, type);
      }
    };
  }

  private @Nullable AnnotationVisitor annotation(String name, String type) {
    return name.equals(member) && type.equals(descriptor) ? elements("") : null;
  }

  private AnnotationVisitor elements(String prefix) {
    return new AnnotationVisitor(api) {
      @Override
      public void visit(String element, Object value) {
        isStated |= path.equals(prefix + element);
      }

      @Override
      public void visitEnum(String element, String type, String value) {
        visit(element, value);
      }

      @Override
      public AnnotationVisitor visitAnnotation(String element, String type) {
        return elements(prefix + element + ".");
      }
    };
  }
}
