package dev.latchkey.command.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.command.internal.file.FileLimit;
import dev.latchkey.property.internal.EffectiveProperty;
import java.nio.charset.CharacterCodingException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.boot.context.config.InactiveConfigDataAccessException;
import org.springframework.boot.context.config.InvalidConfigDataPropertyException;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.core.NestedExceptionUtils;
import org.yaml.snakeyaml.constructor.DuplicateKeyException;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;

/** Says why Spring Boot cannot read the configuration, without quoting a file. */
final class ConfigurationErrors {

  private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{[\\w.-]+}");

  private ConfigurationErrors() {}

  /**
   * @param file the one that was read last
   */
  static LatchkeyException explain(Throwable ex, String file) {
    return Failures.cause(ex, YAMLException.class)
        .map(each -> invalidYaml(each, file))
        .or(
            () ->
                Failures.cause(ex, InvalidConfigDataPropertyException.class)
                    .map(ConfigurationErrors::misplaced))
        .or(
            () ->
                Failures.cause(ex, InactiveConfigDataAccessException.class)
                    .map(ConfigurationErrors::inactive))
        .or(() -> invalidProfile(ex))
        .or(() -> Failures.explained(ex))
        .orElseGet(() -> unreadable(ex, file));
  }

  private static LatchkeyException invalidYaml(YAMLException ex, String file) {
    if (ex.getCause() instanceof CharacterCodingException) {
      return new LatchkeyException(
          file + " is not UTF-8", "Save it as UTF-8, which Spring Boot requires of YAML files.");
    }
    Optional<String> limit = FileLimit.ofParser(ex);
    if (limit.isPresent()) {
      return new LatchkeyException(
          "%s is %s".formatted(file, limit.get()),
          "Spring Boot cannot read it either. Join the names of several levels with dots.");
    }
    String line =
        ex instanceof MarkedYAMLException marked && marked.getProblemMark() != null
            ? " at line " + (marked.getProblemMark().getLine() + 1)
            : "";
    return new LatchkeyException(
        file + " is not valid YAML" + line,
        ex instanceof DuplicateKeyException
            ? "The name occurs twice: remove one, or merge them."
            : "Correct it. Indent with spaces, and quote values that contain ': ' or start with a"
                + " special character.");
  }

  private static LatchkeyException misplaced(InvalidConfigDataPropertyException ex) {
    ConfigurationProperty property = ex.getProperty();
    String name = property.getName().toString();
    return new LatchkeyException(
        EffectiveProperty.withOrigin(
            "Spring Boot does not allow %s here".formatted(name), property.getOrigin()),
        ex.getReplacement() != null
            ? "Replace it with %s.".formatted(ex.getReplacement())
            : "Move it to a document that does not belong to a profile.");
  }

  private static LatchkeyException inactive(InactiveConfigDataAccessException ex) {
    return new LatchkeyException(
        EffectiveProperty.withOrigin(
            "%s is needed before its profile is active".formatted(ex.getPropertyName()),
            ex.getOrigin()),
        "Move it to a document that does not belong to a profile.");
  }

  private static Optional<LatchkeyException> invalidProfile(Throwable ex) {
    String name =
        Failures.cause(ex, BindException.class).map(it -> it.getName().toString()).orElse("");
    String reason = String.valueOf(NestedExceptionUtils.getMostSpecificCause(ex).getMessage());
    if (!name.startsWith("spring.profiles") && !reason.startsWith("Invalid profile")) {
      return Optional.empty();
    }
    String property = name.isEmpty() ? "A profile" : name;
    String instead =
        name.startsWith("spring.profiles.active") ? ", or name the profiles with --profiles." : ".";
    Matcher placeholder = PLACEHOLDER.matcher(reason);
    return Optional.of(
        placeholder.find()
            ? new LatchkeyException(
                "%s refers to %s, which is not set".formatted(property, placeholder.group()),
                "Set it as an environment variable" + instead)
            : new LatchkeyException(
                property + " is not a valid name or expression of profiles",
                "Use letters, digits, '-', '_' and '.' in the names of profiles" + instead));
  }

  private static LatchkeyException unreadable(Throwable ex, String file) {
    Throwable cause = NestedExceptionUtils.getMostSpecificCause(ex);
    String reason = String.valueOf(cause.getMessage());
    if (reason.startsWith("Malformed \\uxxxx")) {
      return new LatchkeyException(
          file + " has a \\u that is not followed by four hexadecimal digits",
          "Write each backslash of a value twice.");
    }
    if (reason.contains("File extension") || reason.contains("ConfigDataLocationResolver")) {
      return new LatchkeyException(
          "spring.config.import names a file whose format Spring Boot does not know",
          "End a directory with '/', and add [.properties] or [.yaml] to the name of a file.");
    }
    return new LatchkeyException(
        "Spring Boot cannot read %s or what it imports (%s)"
            .formatted(file, cause.getClass().getSimpleName()),
        "Start the application to see Spring Boot's own message, which can quote a secret.");
  }
}
