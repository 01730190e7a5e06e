package dev.latchkey.env.internal.raw;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/** The properties of logins that have no effect next to a rotating secret. */
final class UnusedLogins {

  /**
   * For the uniform names of login properties, the prefixes of the clients that replace them. A
   * secret may lack the username, but a server rejects an empty one. Only Redis would log in its
   * default user.
   */
  private static final Map<Pattern, List<String>> CLIENTS =
      Map.of(
          Pattern.compile("springdatasource(?:hikari)?(?:password|username)"),
          List.of("latchkey.datasource", "latchkey.datasources.datasource"),
          Pattern.compile(
              "spring(?:data)?(r2dbc|redis(?=password)|rabbitmq|mail|mongodb)(?:password|username)"),
          List.of("latchkey.$1"),
          Pattern.compile("springsecurityoauth2clientregistration([a-z0-9]+)clientsecret"),
          List.of("latchkey.oauth2.clients.$1"));

  private final Environment environment;
  private final PropertyLayers layers;

  UnusedLogins(Environment environment, PropertyLayers layers) {
    this.environment = environment;
    this.layers = layers;
  }

  /** Returns whether a property or a placeholder supplies such logins, and nothing else. */
  boolean contain(String name) {
    List<String> users =
        layers.property(name).map(layers::mentioning).orElse(Set.of()).stream()
            .filter(each -> !uniform(each).equals(uniform(name)))
            .toList();
    return users.isEmpty() ? isReplaced(name) : users.stream().allMatch(this::isReplaced);
  }

  private boolean isReplaced(String property) {
    return isReplacedInBoot(property) || new RotatingPools(layers, pools()).haveLogin(property);
  }

  private List<String> pools() {
    Stream<String> named =
        Binder.get(environment)
            .bind("latchkey.datasources", Bindable.mapOf(String.class, Object.class))
            .orElse(Map.of())
            .keySet()
            .stream()
            .filter(bean -> hasSecret("latchkey.datasources." + uniform(bean)));
    return Stream.concat(named, hasSecret("latchkey.datasource") ? Stream.of("") : Stream.empty())
        .toList();
  }

  private boolean isReplacedInBoot(String property) {
    return CLIENTS.entrySet().stream()
        .anyMatch(
            each -> {
              Matcher login = each.getKey().matcher(uniform(property));
              return login.matches()
                  && each.getValue().stream().map(login::replaceFirst).anyMatch(this::hasSecret);
            });
  }

  private boolean hasSecret(String client) {
    String secret = Binder.get(environment).bind(client + ".secret", String.class).orElse("");
    return StringUtils.hasText(secret) && !secret.equals("false");
  }

  static String uniform(String name) {
    return PropertyLayers.withoutSeparators(name).toLowerCase(Locale.ROOT);
  }
}
