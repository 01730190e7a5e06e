package dev.latchkey.command;

import dev.latchkey.command.internal.Environments;
import dev.latchkey.env.internal.raw.InheritedLogins;
import dev.latchkey.secret.SecretReference;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form;
import org.springframework.core.env.ConfigurableEnvironment;

/** Finds the fields in which clients expect their logins, by properties that name a secret. */
record ClientFields(ConfigurableEnvironment environment) {

  List<String> of(SecretReference path) {
    return Environments.below("latchkey", environment).stream()
        .filter(each -> each.getName().getLastElement(Form.UNIFORM).equals("secret"))
        .filter(each -> refersTo(each, path))
        .flatMap(each -> ofClient(each.getName().getParent().toString()))
        .distinct()
        .toList();
  }

  /** Policies leave out an inherited username that is replaced, so the secret has to supply one. */
  private Stream<String> ofClient(String client) {
    return Stream.concat(
        Stream.of(environment.getProperty(client + ".password-field", "password")),
        InheritedLogins.in(environment).usernameOf(client).stream()
            .map(inherited -> environment.getProperty(client + ".username-field", "username")));
  }

  private boolean refersTo(ConfigurationProperty client, SecretReference path) {
    String name = Environments.text(client, environment);
    ConfigurationPropertyName reference =
        ConfigurationPropertyName.adapt("latchkey.secrets.%s.reference".formatted(name), '.');
    return Environments.text(reference.toString(), environment).equals(path.toString());
  }
}
