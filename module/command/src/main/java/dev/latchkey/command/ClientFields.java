package dev.latchkey.command;

import dev.latchkey.command.internal.Environments;
import dev.latchkey.secret.SecretReference;
import java.util.List;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form;
import org.springframework.core.env.ConfigurableEnvironment;

/** Finds the fields in which clients expect their passwords, by properties that name a secret. */
record ClientFields(ConfigurableEnvironment environment) {

  List<String> of(SecretReference path) {
    return Environments.below("latchkey", environment).stream()
        .filter(each -> each.getName().getLastElement(Form.UNIFORM).equals("secret"))
        .filter(each -> refersTo(each, path))
        .map(each -> each.getName().getParent().append("password-field").toString())
        .map(field -> environment.getProperty(field, "password"))
        .distinct()
        .toList();
  }

  private boolean refersTo(ConfigurationProperty client, SecretReference path) {
    String name = Environments.text(client, environment);
    ConfigurationPropertyName reference =
        ConfigurationPropertyName.adapt("latchkey.secrets.%s.reference".formatted(name), '.');
    return Environments.text(reference.toString(), environment).equals(path.toString());
  }
}
