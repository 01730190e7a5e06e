package dev.latchkey.autoconfigure.diagnostics;

import dev.latchkey.LatchkeyException;
import dev.latchkey.annotation.RotatingKey;
import dev.latchkey.annotation.internal.ConfiguredKeysets;
import dev.latchkey.annotation.internal.ConfiguredNames;
import dev.latchkey.annotation.internal.MissingKeyset;
import dev.latchkey.annotation.internal.RotatingKeyPostProcessor;
import dev.latchkey.internal.NearestName;
import dev.latchkey.key.KeysetAccess;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.PrimitiveFamily;
import dev.latchkey.property.internal.InMemory;
import java.lang.annotation.Annotation;
import java.lang.reflect.Constructor;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.InjectionPoint;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.beans.factory.NoUniqueBeanDefinitionException;
import org.springframework.beans.factory.UnsatisfiedDependencyException;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.core.DefaultParameterNameDiscoverer;
import org.springframework.core.MethodParameter;
import org.springframework.core.Ordered;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/**
 * Explains why there is no bean for a {@link RotatingKey}: the annotation is missing, the keyset or
 * secret is unknown, or it does not provide the type. Precedes Spring Boot's analyzer of missing
 * beans, which would suggest to define one, and fails for ours: it requests them from a closed
 * context.
 */
@Order(Ordered.HIGHEST_PRECEDENCE)
final class RotatingKeyFailureAnalyzer
    extends AbstractFailureAnalyzer<NoSuchBeanDefinitionException> {

  /** The types that another module adds. */
  private static final Pattern SPRING_SECURITY =
      Pattern.compile("(org\\.springframework\\.security|com\\.nimbusds)\\..*");

  private final Environment environment;

  RotatingKeyFailureAnalyzer(Environment environment) {
    this.environment = environment;
  }

  @Override
  protected @Nullable FailureAnalysis analyze(
      Throwable rootFailure, NoSuchBeanDefinitionException cause) {
    InjectionPoint point = innermostInjectionPoint(rootFailure);
    ResolvableType type = cause.getResolvableType();
    if (type == null || point != null && cause instanceof NoUniqueBeanDefinitionException) {
      return null;
    }
    Explanation explanation = explain(type, point);
    if (explanation == null) {
      return null;
    }
    String where = (point != null) ? describe(point) : "The application";
    return ErrorsPage.analysis(
        ErrorsPage.INJECTION_POINTS,
        where + " requires " + explanation.problem,
        explanation.action,
        cause);
  }

  private @Nullable Explanation explain(ResolvableType type, @Nullable InjectionPoint point) {
    Optional<LatchkeyException> unavailable = ConfiguredKeysets.whyUnavailable(type.toClass());
    if (unavailable.isPresent()) {
      return new Explanation(
          "%s, but %s".formatted(type.toClass().getSimpleName(), unavailable.get().getMessage()),
          unavailable.get().action());
    }
    MergedAnnotations annotations = MergedAnnotations.from(annotationsAt(point));
    String name = annotations.get(Qualifier.class).getValue("value", String.class).orElse(null);
    if (name != null && annotations.isPresent(RotatingKey.class)) {
      return explain(name, type.toClass());
    }
    Class<?> element = RotatingKeyPostProcessor.elementOf(type);
    List<String> candidates = isEnabled() ? namesWith(element) : List.of();
    if (candidates.isEmpty()) {
      return null;
    }
    return (name != null) ? explain(name, element) : unnamed(element, candidates, point);
  }

  private static Annotation[] annotationsAt(@Nullable InjectionPoint point) {
    MethodParameter parameter = (point != null) ? point.getMethodParameter() : null;
    if (parameter != null) {
      return Stream.of(parameter.getParameterAnnotations(), parameter.getMethodAnnotations())
          .flatMap(Arrays::stream)
          .toArray(Annotation[]::new);
    }
    return (point != null) ? point.getAnnotations() : new Annotation[0];
  }

  private List<String> namesWith(Class<?> type) {
    return (ConfiguredNames.SECRET_TYPES.contains(type))
        ? ConfiguredNames.secretsIn(environment)
        : ConfiguredKeysets.from(environment).keysets().entrySet().stream()
            .filter(keyset -> keyset.getValue().beans().contains(type))
            .map(Map.Entry::getKey)
            .toList();
  }

  private static Explanation unnamed(
      Class<?> type, List<String> names, @Nullable InjectionPoint point) {
    String kind = (ConfiguredNames.SECRET_TYPES.contains(type)) ? "secret" : "keyset";
    String example = "@RotatingKey(\"%s\") %s".formatted(names.get(0), type.getSimpleName());
    return new Explanation(
        "%s, but does not name a %s".formatted(type.getSimpleName(), kind),
        isCopiedFromField(type, point)
            ? "The field has @RotatingKey, the constructor's parameter does not. If Lombok"
                + " generates the constructor, add this line to lombok.config:%n%n    %s%n%nThen run your build's `clean`, since Gradle does not compile again for a change of that file."
                    .formatted("lombok.copyableAnnotations += " + RotatingKey.class.getName())
            : "Name the %s, as in %s. Configured with %s: %s"
                .formatted(kind, example, type.getSimpleName(), String.join(", ", names)));
  }

  /** Whether a constructor, maybe generated, lacks the annotation of the field that it sets. */
  private static boolean isCopiedFromField(Class<?> type, @Nullable InjectionPoint point) {
    return point != null
        && point.getMember() instanceof Constructor<?> constructor
        && Arrays.stream(constructor.getDeclaringClass().getDeclaredFields())
            .anyMatch(
                field -> field.getType() == type && field.isAnnotationPresent(RotatingKey.class));
  }

  private static @Nullable InjectionPoint innermostInjectionPoint(Throwable failure) {
    InjectionPoint point = null;
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof UnsatisfiedDependencyException unsatisfied) {
        point = unsatisfied.getInjectionPoint();
      }
    }
    return point;
  }

  private @Nullable Explanation explain(String keyset, Class<?> type) {
    if (!isEnabled()) {
      return new Explanation(
          ConfiguredNames.SECRET_TYPES.contains(type)
              ? "the secret '%s', but latchkey.enabled is false".formatted(keyset)
              : "the keyset '%s', but latchkey.enabled is false".formatted(keyset),
          "Remove latchkey.enabled=false, or define a bean of your own for this injection point. "
              + InMemory.INSTEAD_OF_DISABLING);
    }
    Map<String, ConfiguredKeysets.Keyset> keysets = ConfiguredKeysets.from(environment).keysets();
    List<String> secrets = ConfiguredNames.secretsIn(environment);
    if (secrets.contains(keyset)) {
      return (ConfiguredNames.SECRET_TYPES.contains(type)) ? null : secretAs(keyset, type);
    }
    ConfiguredKeysets.Keyset configured = keysets.get(keyset);
    if (configured == null) {
      return (ConfiguredNames.SECRET_TYPES.contains(type))
          ? unknownSecret(keyset, secrets)
          : unknownKeyset(keyset, type, keysets.keySet());
    }
    if (configured.beans().contains(type)) {
      return null;
    }
    String given = PrimitiveFamily.names(configured.interfaces());
    String template = configured.template().name();
    if (typesOf(configured.template()).contains(type)) {
      return new Explanation(
          "%s of the keyset '%s', but latchkey.keysets.%s.access is public, which provides only %s"
              .formatted(type.getSimpleName(), keyset, keyset, given),
          "Inject %s, or set latchkey.keysets.%s.access=read and grant the application the policy of a consumer."
              .formatted(given, keyset));
    }
    if (SPRING_SECURITY.matcher(type.getName()).matches() && familyOf(type).isEmpty()) {
      return new Explanation(
          "%s of the keyset '%s', but latchkey-security is not on the class path"
              .formatted(type.getSimpleName(), keyset),
          "Add the dependency dev.latchkey:latchkey-security.");
    }
    String problem =
        "%s of the keyset '%s', but its template %s provides only %s"
            .formatted(type.getSimpleName(), keyset, template, given);
    String action = "Inject %s".formatted(given.replace("and", "or"));
    return new Explanation(
        problem,
        familyOf(type)
            .map(
                family ->
                    "%s. For %s, use another keyset with a template such as %s."
                        .formatted(action, type.getSimpleName(), family.example()))
            .orElse(action + "."));
  }

  private boolean isEnabled() {
    return environment.getProperty("latchkey.enabled", Boolean.class, true);
  }

  private static Explanation secretAs(String secret, Class<?> type) {
    return new Explanation(
        "%s of '%s', which is a secret".formatted(type.getSimpleName(), secret),
        "Inject a RotatingSecret, or name a keyset.");
  }

  private static Explanation unknownSecret(String secret, Collection<String> configured) {
    String add =
        "add the secret: latchkey.secrets.%s.reference=vault@secret/%s".formatted(secret, secret);
    return new Explanation(
        "the secret '%s', which is not configured".formatted(secret),
        NearestName.of(secret, configured)
            .map(near -> "Did you mean '%s'? If not, %s".formatted(near, add))
            .orElse(StringUtils.capitalize(add)));
  }

  private static Explanation unknownKeyset(
      String keyset, Class<?> type, Collection<String> configured) {
    return new Explanation(
        "the keyset '%s', which is not configured".formatted(keyset),
        new MissingKeyset(keyset, familyOf(type).orElse(PrimitiveFamily.AEAD), configured)
            .action());
  }

  private static Optional<PrimitiveFamily> familyOf(Class<?> type) {
    return Arrays.stream(PrimitiveFamily.values())
        .filter(family -> typesOf(KeysetTemplate.of(family.example())).contains(type))
        .findFirst();
  }

  /** Every type that an owner can inject. */
  private static List<Class<?>> typesOf(KeysetTemplate template) {
    return new ConfiguredKeysets.Keyset(template, KeysetAccess.OWN).beans();
  }

  private static String describe(InjectionPoint point) {
    String type = point.getMember().getDeclaringClass().getName();
    MethodParameter parameter = point.getMethodParameter();
    if (parameter == null) {
      return "Field '%s' of %s".formatted(point.getMember().getName(), type);
    }
    parameter.initParameterNameDiscovery(new DefaultParameterNameDiscoverer());
    String name =
        (parameter.getParameterName() != null)
            ? "'%s'".formatted(parameter.getParameterName())
            : String.valueOf(parameter.getParameterIndex());
    String executable =
        (parameter.getConstructor() != null)
            ? "the constructor"
            : "the method '%s'".formatted(point.getMember().getName());
    return "Parameter %s of %s of %s".formatted(name, executable, type);
  }

  private record Explanation(String problem, String action) {}
}
