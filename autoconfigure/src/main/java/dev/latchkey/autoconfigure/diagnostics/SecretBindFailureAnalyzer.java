package dev.latchkey.autoconfigure.diagnostics;

import dev.latchkey.LatchkeyException;
import dev.latchkey.env.internal.PropertyLookups;
import dev.latchkey.env.internal.imports.SecretConfigDataResource;
import dev.latchkey.env.internal.raw.RawProperties;
import dev.latchkey.env.internal.text.MisplacedContent;
import dev.latchkey.env.internal.text.SecretMask;
import dev.latchkey.env.internal.text.SecretTexts;
import java.util.Objects;
import java.util.regex.Pattern;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.ConfigurableBeanFactory;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.boot.diagnostics.FailureAnalyzer;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.io.support.SpringFactoriesLoader;
import org.springframework.core.io.support.SpringFactoriesLoader.ArgumentResolver;
import org.springframework.core.io.support.SpringFactoriesLoader.FailureHandler;

/**
 * Keeps secrets out of the report of a failed startup. It precedes all other analyzers, and masks
 * what Spring Boot would have reported: the first analysis, or else the stack trace.
 */
@Order(Ordered.HIGHEST_PRECEDENCE)
final class SecretBindFailureAnalyzer extends AbstractFailureAnalyzer<Throwable> {

  private static final Log logger = LogFactory.getLog(SecretBindFailureAnalyzer.class);

  private static final Pattern ABOUT_A_FILE =
      Pattern.compile(
          "FileNotFound|NoSuchFile|FileSystemEx|InvalidPath|(?:resource|file|URL) \\[/?\\*");

  private final @Nullable BeanFactory beans;
  private final ConfigurableEnvironment environment;

  /** Both arguments are null if startup fails before there is an application context. */
  SecretBindFailureAnalyzer(@Nullable BeanFactory beans, @Nullable Environment environment) {
    this.beans = beans;
    this.environment =
        environment instanceof ConfigurableEnvironment known ? known : new StandardEnvironment();
  }

  @Override
  protected @Nullable FailureAnalysis analyze(Throwable failure, Throwable cause) {
    SecretTexts secrets =
        PropertyLookups.in(environment).map(PropertyLookups::secrets).orElseGet(SecretTexts::new);
    SecretMask mask = secrets.mask();
    MaskedException masked = MaskedException.of(failure, mask);
    FailureAnalysis usual = usualAnalysis(failure);
    if (usual instanceof ErrorsPage.Analysis) {
      // Latchkey's own texts quote no secret, and their commands have to stay whole.
      return mask.found().isEmpty()
          ? usual
          : new FailureAnalysis(usual.getDescription(), usual.getAction(), masked);
    }
    FailureAnalysis ofBinding = ofBinding(failure);
    if (ofBinding != null) {
      return ofBinding;
    }
    String description = usual != null ? mask.apply(usual.getDescription()) : masked.trace();
    String action = usual != null ? mask.apply(Objects.toString(usual.getAction(), "")) : "";
    if (mask.found().isEmpty()) {
      return usual;
    }
    if ((description + action).contains(SecretMask.MASK)) {
      action +=
          "%n%n%s replaces text that also occurs in the secret of %s. %s"
              .formatted(
                  SecretMask.MASK,
                  secrets.placesOf(mask.found()),
                  ABOUT_A_FILE.matcher(masked.trace()).find() ? MisplacedContent.ADVICE : "");
    }
    return ErrorsPage.analysis(ErrorsPage.LOOKUPS, description, action.strip(), masked);
  }

  /**
   * Like Spring Boot, skips an analyzer that cannot be created, or that fails, and ends with an
   * exception that brings its own analysis.
   */
  private @Nullable FailureAnalysis usualAnalysis(Throwable failure) {
    ClassLoader loader =
        beans instanceof ConfigurableBeanFactory known ? known.getBeanClassLoader() : null;
    ArgumentResolver arguments =
        beans != null
            ? ArgumentResolver.of(BeanFactory.class, beans).and(Environment.class, environment)
            : null;
    for (FailureAnalyzer each :
        SpringFactoriesLoader.forDefaultResourceLocation(loader)
            .load(FailureAnalyzer.class, arguments, FailureHandler.logging(logger))) {
      try {
        FailureAnalysis analysis =
            each instanceof SecretBindFailureAnalyzer ? null : each.analyze(failure);
        if (analysis != null) {
          return analysis;
        }
      } catch (RuntimeException | LinkageError ex) {
        logger.trace(each.getClass().getName() + " failed with " + ex.getClass().getName());
      }
    }
    FailureAnalyzedException analyzed = findCause(failure, FailureAnalyzedException.class);
    return analyzed != null ? analyzed.analysis() : null;
  }

  /** Recognizes a secret by its property, which also works before there is a context. */
  private @Nullable FailureAnalysis ofBinding(Throwable failure) {
    BindException cause = findCause(failure, BindException.class);
    ConfigurationProperty property = cause != null ? cause.getProperty() : null;
    if (cause == null || property == null || !isSecret(property)) {
      return null;
    }
    if (beans != null && !cause.getName().equals(property.getName())) {
      return null; // a setter or a validation has failed, and its message is the diagnosis
    }
    LatchkeyException shown =
        new LatchkeyException(
            "Failed to bind '%s': its secret cannot be converted to %s"
                .formatted(property.getName(), cause.getTarget().getType()),
            "Correct the secret, or refer to another one."
                + MisplacedContent.adviceFor(cause.getTarget().getType()));
    return ErrorsPage.analysis(
        ErrorsPage.LOOKUPS,
        "%s%n%n    Origin: %s".formatted(shown.getMessage(), property.getOrigin()),
        shown.action(),
        shown);
  }

  private boolean isSecret(ConfigurationProperty property) {
    return property.getSource() != null
            && property.getSource().getUnderlyingSource() instanceof PropertySource<?> source
            && source.getSource() instanceof SecretConfigDataResource
        || new RawProperties(environment).mayLeadToSecret(String.valueOf(property.getValue()));
  }
}
