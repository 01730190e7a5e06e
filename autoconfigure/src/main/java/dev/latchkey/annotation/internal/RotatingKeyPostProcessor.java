package dev.latchkey.annotation.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.annotation.RotatingKey;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeansException;
import org.springframework.beans.PropertyValues;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.BeanFactoryAware;
import org.springframework.beans.factory.InjectionPoint;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.beans.factory.UnsatisfiedDependencyException;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.DependencyDescriptor;
import org.springframework.beans.factory.config.InstantiationAwareBeanPostProcessor;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.beans.factory.support.MergedBeanDefinitionPostProcessor;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.annotation.Bean;
import org.springframework.core.MethodParameter;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Injects setters that have {@link RotatingKey} on their parameter only, and rejects the annotation
 * where Spring would inject nothing without a word: before a bean is created, and at build time
 * with ahead-of-time processing.
 *
 * @since 0.1
 */
public final class RotatingKeyPostProcessor
    implements InstantiationAwareBeanPostProcessor,
        MergedBeanDefinitionPostProcessor,
        BeanFactoryAware {

  private static final String INJECT = "jakarta.inject.Inject";

  /** Most beans of an application. They ask for no key, so inspecting them only delays startup. */
  private static final Pattern FRAMEWORK =
      Pattern.compile("org\\.springframework\\.(boot|context|web)\\.|io\\.micrometer\\.");

  private final Map<Class<?>, List<MethodParameter>> setters = new ConcurrentHashMap<>();
  private @Nullable ConfigurableListableBeanFactory beanFactory;

  @Override
  public void setBeanFactory(BeanFactory beanFactory) {
    this.beanFactory = (ConfigurableListableBeanFactory) beanFactory;
  }

  @Override
  public @Nullable Object postProcessBeforeInstantiation(Class<?> type, String beanName) {
    try {
      settersOf(type);
    } catch (IllegalStateException ex) {
      // A factory method may return null if its type needs an absent library. Otherwise, the class
      // of the bean is inspected when it exists.
      if (!(ex.getCause() instanceof LinkageError)) {
        throw ex;
      }
    }
    if (beanFactory != null && beanFactory.containsBeanDefinition(beanName)) {
      checkConstructor(beanFactory.getMergedBeanDefinition(beanName), type);
    }
    return null;
  }

  @Override
  public void postProcessMergedBeanDefinition(
      RootBeanDefinition definition, Class<?> type, String beanName) {
    settersOf(type);
    checkConstructor(definition, type);
  }

  /** Checks the constructor that Spring calls, if no method or supplier creates the bean. */
  private void checkConstructor(BeanDefinition definition, Class<?> type) {
    if (!isOfFramework(type)
        && definition.getFactoryMethodName() == null
        && !definition.hasConstructorArgumentValues()
        && !(definition instanceof AbstractBeanDefinition other
            && other.getInstanceSupplier() != null)) {
      Constructor<?>[] constructors = ClassUtils.getUserClass(type).getDeclaredConstructors();
      for (Constructor<?> each : constructors) {
        if (constructors.length == 1 || isInjected(each)) {
          refuseUnnamed(each);
        }
      }
    }
  }

  @Override
  public PropertyValues postProcessProperties(PropertyValues values, Object bean, String beanName) {
    settersOf(bean.getClass()).forEach(setter -> inject(setter, bean, beanName));
    return values;
  }

  private void inject(MethodParameter setter, Object bean, String beanName) {
    Assert.state(beanFactory != null, "No bean factory");
    Method method = (Method) setter.getExecutable();
    try {
      Object value =
          beanFactory.resolveDependency(new DependencyDescriptor(setter, true), beanName);
      ReflectionUtils.makeAccessible(method);
      ReflectionUtils.invokeMethod(method, bean, value);
    } catch (BeansException ex) {
      throw new UnsatisfiedDependencyException(null, beanName, new InjectionPoint(setter), ex);
    }
  }

  private List<MethodParameter> settersOf(Class<?> type) {
    return setters.computeIfAbsent(ClassUtils.getUserClass(type), this::inspect);
  }

  private List<MethodParameter> inspect(Class<?> type) {
    if (!AnnotationUtils.isCandidateClass(type, RotatingKey.class) || isOfFramework(type)) {
      return List.of();
    }
    List<MethodParameter> found = new ArrayList<>();
    ReflectionUtils.doWithFields(
        type,
        field -> {
          check(field, field);
          if (isInjected(field)) {
            refuseUnnamed(() -> ResolvableType.forField(field), new InjectionPoint(field), field);
          }
        });
    for (Executable constructor : constructorsOf(type)) {
      checkParameters(constructor);
    }
    ReflectionUtils.doWithMethods(
        type,
        method -> {
          check(method, method);
          if (method.getParameterCount() > 0
              && (method.isAnnotationPresent(Bean.class) || isInjected(method))) {
            refuseUnnamed(method);
          }
          if (checkParameters(method) && needsInjection(method, type)) {
            found.add(new MethodParameter(method, 0));
          }
        },
        ReflectionUtils.USER_DECLARED_METHODS);
    return List.copyOf(found);
  }

  /** A factory method can create a bean whose other constructors need an optional library. */
  private static List<Constructor<?>> constructorsOf(Class<?> type) {
    try {
      return List.of(type.getDeclaredConstructors());
    } catch (NoClassDefFoundError ex) {
      return List.of();
    }
  }

  private void refuseUnnamed(Executable executable) {
    for (int i = 0; i < executable.getParameterCount(); i++) {
      MethodParameter parameter = MethodParameter.forExecutable(executable, i);
      refuseUnnamed(
          () -> ResolvableType.forMethodParameter(parameter),
          new InjectionPoint(parameter),
          executable.getParameters()[i],
          executable);
    }
  }

  /**
   * Rejects a key or secret without a name. Spring would silently inject null where it is optional,
   * and nothing into a collection or provider.
   */
  private void refuseUnnamed(
      Supplier<ResolvableType> declared, InjectionPoint point, AnnotatedElement... annotated) {
    ResolvableType type;
    Class<?> element;
    try {
      type = declared.get();
      element = elementOf(type);
    } catch (TypeNotPresentException | NoClassDefFoundError ex) {
      return; // the signature of a conditional bean can name a class of an absent library
    }
    if (beanFactory != null
        && KeysetBean.isOwn(element)
        && Stream.of(annotated).noneMatch(RotatingKeyPostProcessor::isNamed)
        && KeysetBean.areOnlyOnesOf(element, beanFactory)) {
      throw new UnsatisfiedDependencyException(
          null, point.getMember().getName(), point, new NoSuchBeanDefinitionException(type));
    }
  }

  private static boolean isNamed(AnnotatedElement element) {
    return MergedAnnotations.from(element).isPresent(Qualifier.class);
  }

  /** Returns the type of the beans that a collection, array, provider or optional contains. */
  public static Class<?> elementOf(ResolvableType type) {
    if (type.isArray()) {
      return type.getComponentType().toClass();
    }
    return type.hasGenerics()
        ? type.getGeneric(type.getGenerics().length - 1).toClass()
        : type.toClass();
  }

  private static boolean checkParameters(Executable executable) {
    boolean annotated = false;
    for (Annotation[] parameter : executable.getParameterAnnotations()) {
      for (Annotation each : parameter) {
        if (each instanceof RotatingKey key) {
          requireName(key, executable);
          annotated = true;
        }
      }
    }
    return annotated;
  }

  private static void check(AnnotatedElement element, Member member) {
    RotatingKey key = element.getAnnotation(RotatingKey.class);
    if (key == null) {
      return;
    }
    requireName(key, member);
    if (member.getDeclaringClass().isRecord()) {
      throw new LatchkeyException(
          "@RotatingKey(\"%s\") is not supported on component '%s' of record %s"
              .formatted(key.value(), member.getName(), member.getDeclaringClass().getName()),
          "Use @Qualifier(\"%s\") on the component instead: it applies to the constructor parameter too."
              .formatted(key.value()));
    }
    if (Modifier.isStatic(member.getModifiers())) {
      throw onStatic(member);
    }
    if (member instanceof Method method && !Accessors.isGetter(method)) {
      checkMethod(method, key);
    }
  }

  private static void checkMethod(Method method, RotatingKey key) {
    if (method.getReturnType() != void.class || method.getParameterCount() == 0) {
      throw new LatchkeyException(
          "@RotatingKey(\"%s\") is not supported on the method %s, which is not a setter"
              .formatted(key.value(), describe(method)),
          "Annotate the parameter or the field that receives the key.");
    }
  }

  private static void requireName(RotatingKey key, Member member) {
    if (key.value().contains("${") || key.value().contains("#{")) {
      throw new LatchkeyException(
          "@RotatingKey(\"%s\") at %s contains a placeholder, which Spring does not resolve there"
              .formatted(key.value(), describe(member)),
          "Write the name of the keyset or secret itself, and configure what differs between"
              + " environments under that name.");
    }
  }

  private static LatchkeyException onStatic(Member member) {
    return new LatchkeyException(
        "@RotatingKey is not supported on the static %s %s"
            .formatted(member instanceof Field ? "field" : "method", describe(member)),
        "Remove 'static': Spring injects keys into instances only.");
  }

  private static String describe(Member member) {
    String type = member.getDeclaringClass().getName();
    return member instanceof Method || member instanceof Field
        ? "%s.%s".formatted(type, member.getName())
        : "the constructor of " + type;
  }

  /**
   * Whether a method with an annotated parameter is a setter that Spring does not call.
   *
   * @throws LatchkeyException if it is another method that would never receive its key
   */
  private static boolean needsInjection(Method method, Class<?> type) {
    if (MergedAnnotations.from(method, SearchStrategy.TYPE_HIERARCHY).isPresent(Bean.class)
        || isOfJUnit(method)) {
      return false;
    }
    boolean isSetter = method.getParameterCount() == 1 && method.getName().startsWith("set");
    if (!isSetter && (createsOwnType(method) || Accessors.isFluentSetter(method) || isTest(type))) {
      return false;
    }
    if (Modifier.isStatic(method.getModifiers())) {
      throw onStatic(method);
    }
    if (isInjected(ClassUtils.getMostSpecificMethod(method, type))) {
      return false;
    }
    if (!isSetter) {
      throw new LatchkeyException(
          "@RotatingKey is on a parameter of the method %s, which Spring does not call"
              .formatted(describe(method)),
          "Add @Autowired to the method. If your own code calls it, remove @RotatingKey.");
    }
    return true;
  }

  /**
   * Spring may call a static factory method. Kotlin and Lombok repeat the annotations of a
   * constructor in methods that copy an object.
   */
  private static boolean createsOwnType(Method method) {
    return method.getReturnType() == method.getDeclaringClass()
        && (Modifier.isStatic(method.getModifiers())
            || Stream.of(method.getDeclaringClass().getDeclaredConstructors())
                .anyMatch(RotatingKeyPostProcessor::checkParameters));
  }

  /** JUnit also resolves the parameters of factory methods, which have no annotation. */
  private static boolean isTest(Class<?> type) {
    return Stream.of(ReflectionUtils.getAllDeclaredMethods(type))
        .anyMatch(RotatingKeyPostProcessor::isOfJUnit);
  }

  private static boolean isOfJUnit(Method method) {
    return MergedAnnotations.from(method).stream()
        .anyMatch(each -> each.getType().getName().startsWith("org.junit."));
  }

  private static boolean isInjected(AnnotatedElement element) {
    if (element.getDeclaredAnnotations().length == 0) {
      return false;
    }
    MergedAnnotations annotations = MergedAnnotations.from(element);
    return annotations.isPresent(Autowired.class) || annotations.isPresent(INJECT);
  }

  private static boolean isOfFramework(Class<?> type) {
    return FRAMEWORK.matcher(type.getName()).lookingAt();
  }
}
