package dev.latchkey.command.internal;

import dev.latchkey.secret.SecretReference;
import java.util.List;
import java.util.regex.Pattern;
import org.springframework.boot.context.config.ConfigDataLocation;
import org.springframework.boot.context.config.ConfigDataLocationResolver;
import org.springframework.boot.context.config.ConfigDataLocationResolverContext;
import org.springframework.boot.context.config.ConfigDataResource;

/**
 * Ignores imports from servers, such as {@code configserver:}, when the command reads the
 * configuration of a project: their resolvers are on the class path of the application only.
 */
final class ServerImports implements ConfigDataLocationResolver<ConfigDataResource> {

  /** Set by {@link Project}, so that no application ignores its imports. */
  static final String PROPERTY = "latchkey-command.project";

  /** Other libraries use {@code consul:…}, {@code sm@…}, or only a word such as {@code polaris}. */
  private static final Pattern SERVER =
      Pattern.compile(
          "(?i)(?!(?:file|classpath|configtree|env|latchkey):)[a-z][\\w+-]+"
              + "(?::.*|@(?!.*(?:\\.(?:properties|ya?ml|xml)|[/\\]])$).*)?");

  @Override
  public boolean isResolvable(
      ConfigDataLocationResolverContext context, ConfigDataLocation location) {
    return isForeign(location.getValue())
        && context.getBinder().bind(PROPERTY, Boolean.class).orElse(false);
  }

  /** One of Latchkey's references without {@code latchkey:} is a mistake. */
  private static boolean isForeign(String location) {
    return SERVER.matcher(location).matches()
        && SecretReference.BUILT_IN_PREFIXES.stream()
            .noneMatch(each -> location.startsWith(each + "@"));
  }

  @Override
  public List<ConfigDataResource> resolve(
      ConfigDataLocationResolverContext context, ConfigDataLocation location) {
    return List.of();
  }
}
