package dev.latchkey.command.migrate.internal;

import dev.latchkey.command.internal.edit.Edit;
import dev.latchkey.command.internal.file.Setting;
import dev.latchkey.property.internal.StoreChoice;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.core.env.ConfigurableEnvironment;

/** What Latchkey calls differently than Spring Cloud Vault and Spring Cloud Config. */
final class SpringCloudVault {

  private static final String PREFIX = "spring.cloud.vault.";

  /** What has the same name below {@code latchkey.vault.}. */
  private static final Pattern SAME =
      Pattern.compile(
          "uri|namespace|authentication|token|read-timeout"
              + "|(?:app-role|aws-ec2|aws-iam|azure-msi|gcp-gce|gcp-iam(?!\\.project-id)|github"
              + "|kubernetes|pcf)\\..+");

  private final Map<Setting, VaultImports> imports = new IdentityHashMap<>();
  private final List<String> byHand = new ArrayList<>();

  /**
   * @param environments reads the configuration of each deployment
   */
  SpringCloudVault(
      List<ConfigurationFile> configuration, Supplier<List<ConfigurableEnvironment>> environments) {
    for (ConfigurationFile file : configuration) {
      for (List<Setting> document : file.documents()) {
        if (document.stream().anyMatch(VaultImports::areIn)) {
          VaultImports found = new VaultImports(file, document, environments.get());
          document.stream().filter(VaultImports::areIn).forEach(each -> imports.put(each, found));
          found.byHand(configuration).ifPresent(byHand::add);
        }
      }
    }
  }

  /** The imports to translate by hand. Until then, Spring Cloud Vault keeps all its settings. */
  List<String> byHand() {
    return byHand;
  }

  Stream<String> importedPaths() {
    return imports.values().stream().flatMap(VaultImports::paths);
  }

  /** The setting as Latchkey calls it; unchanged if there is no rule. */
  Edit edit(Setting setting, List<Setting> document) {
    if (!byHand.isEmpty()) {
      return new Edit(setting, setting.name(), setting.value());
    }
    if (imports.containsKey(setting)) {
      return new Edit(setting, setting.name(), VaultImports.translate(setting));
    }
    String name = name(setting);
    if (name.equals("host") && value("uri", document).isEmpty()) {
      String scheme = value("scheme", document).orElse("https");
      String port = value("port", document).orElse("8200");
      return new Edit(setting, StoreChoice.VAULT, scheme + "://" + setting.value() + ":" + port);
    }
    String replacement = name.equals("connection-timeout") ? "connect-timeout" : name;
    return SAME.matcher(name).matches() || !replacement.equals(name)
        ? new Edit(setting, "latchkey.vault." + replacement, setting.value())
        : new Edit(setting, setting.name(), setting.value());
  }

  /** The name below that of Spring Cloud Vault, or an empty text. */
  private static String name(Setting setting) {
    return setting.name().startsWith(PREFIX)
        ? DataObjectPropertyName.toDashedForm(setting.name().substring(PREFIX.length()))
        : "";
  }

  private static Optional<String> value(String name, List<Setting> document) {
    return document.stream()
        .filter(each -> name(each).equals(name))
        .map(Setting::value)
        .findFirst();
  }

  /** What an operator has to do about a setting that was not, or not completely, replaced. */
  Optional<String> advice(Edit edit) {
    Setting setting = edit.setting();
    if (setting.name().startsWith("spring.config.import")) {
      return setting.value().contains("configserver:")
          ? Optional.of("the server keeps its secrets; migrate the files that it serves")
          : Optional.empty();
    }
    if (setting.value().startsWith("{cipher}")) {
      return Optional.of("decrypt it with the server of Spring Cloud Config, and migrate again");
    }
    if (name(setting)
        .matches(
            "(?:databases?|mysql|postgresql|mongodb|cassandra|couchbase|elasticsearch|rabbitmq|consul|aws)\\.(?:.+\\.)?role")) {
      return Optional.of("no import reads these credentials; declare them under latchkey.secrets");
    }
    return byHand.isEmpty() && edit.name().startsWith(PREFIX)
        ? Optional.of("remove it together with Spring Cloud Vault")
        : Optional.empty();
  }
}
