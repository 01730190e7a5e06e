package dev.latchkey.starter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.autoconfigure.secret.RotatingSecretAutoConfiguration;
import dev.latchkey.autoconfigure.status.RotationStatusAutoConfiguration;
import dev.latchkey.test.BaoServer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** A setting has its effect, or a warning names it. */
@ExtendWith(OutputCaptureExtension.class)
final class IgnoredSettingsIntegrationTests {

  private static final Pattern WARNING =
      Pattern.compile("WARN .* : latchkey\\.(\\S+) .*has no effect: ");

  private final StandardEnvironment environment = new StandardEnvironment();

  @Test
  void namesWhatTheEmbeddedStoreIgnores(@TempDir Path directory, CapturedOutput output) {
    assertWarns(
        output,
        List.of(
            "store.type=file",
            "store.file.directory=" + directory.resolve("store"),
            "store.file.key=" + directory.resolve("key"),
            "store.max-document-size=2MB",
            "keysets.orders.template=JWT_ES256",
            "keysets.orders.create=if-absent",
            "rotation.recent-use=2h",
            "rotation.max-clock-difference=2h",
            "vault.namespace=",
            "vault.token-file=${NO_SUCH_VARIABLE:}"),
        List.of(
            "rotation.backup-interval=1d",
            "rotation.max-staleness=1h",
            "rotation.when-stale=out-of-service",
            "rotation.drain=1m",
            "rotation.clock-skew=1m",
            "store.jdbc.table=keys",
            "store.vault.transit-mount=keys",
            "kms.aws.region=eu-west-1",
            "vault.token=canary",
            "keysets.orders.import-short-secret=true",
            "keysets.orders.jwks.path=/keys",
            "refresh.max-interval=1h"));
  }

  @Test
  void namesWhatVaultIgnores(CapturedOutput output) {
    BaoServer server = BaoServer.shared();
    String transit = server.newName("transit");
    server.post("sys/mounts/" + transit, Map.of("type", "transit"));
    assertWarns(
        output,
        List.of(
            "owner=" + server.newName("shop"),
            "vault.uri=" + server.uri(),
            "vault.token=" + server.rootToken(),
            "vault.read-timeout=20s",
            "kms.type=transit",
            "store.vault.transit-mount=" + transit,
            "keysets.orders.template=AES256_GCM",
            "rotation.backup-interval=1d",
            "rotation.drain=1m"),
        List.of(
            "vault.app-role.secret-id=canary",
            "vault.kubernetes.role=shop",
            "vault.retry.interval=2s",
            "store.file.directory=keys",
            "kms.pkcs11.slot=1"));
  }

  @Test
  void namesTheSettingsOfFeaturesThatAreNotUsed(CapturedOutput output) {
    assertWarns(
        output,
        List.of(
            "secrets.db.reference=dir@db",
            "secrets.db.max-age=1h",
            "rotation.when-stale=out-of-service",
            "mail.secret=",
            "mail.password-field=key",
            "datasources.orders.secret=db",
            "datasource.drain=1m"),
        List.of(
            "rotation.recent-use=2h",
            "store.vault.mount=keys",
            "redis.password-field=key",
            "rabbitmq.drain=1m",
            "security.jwt.types=JWT"));
  }

  @Test
  void namesWhatTheSourceOfAnImportHasNoUseFor(CapturedOutput output) {
    environment
        .getPropertySources()
        .addFirst(new MapPropertySource("app", Map.of("app.key", "canary".repeat(8))));
    assertWarns(
        output,
        List.of(
            "store.type=memory",
            "keysets.tokens.template=JWT_HS256",
            "keysets.tokens.import-from=property:app.key",
            "keysets.tokens.import-encoding=text",
            "keysets.tokens.import-kid=old"),
        List.of(
            "keysets.tokens.import-alias=old",
            "keysets.tokens.import-password=canary",
            "keysets.tokens.import-associated-data=shop",
            "keysets.tokens.import.kms.type=file"));
  }

  @Test
  void isSilentWhenATestHasReplacedTheStore(CapturedOutput output) {
    assertWarns(
        output,
        List.of(
            "store.type=memory",
            "keysets.orders.template=AES256_GCM",
            "store.vault.mount=keys",
            "vault.kubernetes.role=shop",
            "rotation.backup-interval=1d"),
        List.of());
  }

  @Test
  void namesEnvironmentVariablesInBothSpellings(CapturedOutput output) {
    String name = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;
    environment
        .getPropertySources()
        .replace(
            name,
            new SystemEnvironmentPropertySource(
                name,
                Map.of(
                    "LATCHKEY_REFRESH_MAX_INTERVAL",
                    "1h",
                    "LATCHKEY_VAULT_APPROLE_ROLEID",
                    "a",
                    "LATCHKEY_VAULT_REQUIRE_EXTERNAL_CREDENTIALS",
                    "true",
                    "LATCHKEY_PORT_80_TCP",
                    "tcp")));

    start(Stream.empty());

    assertThat(named(output)).hasSize(2);
    assertThat(output).contains("LATCHKEY_REFRESH_MAX_INTERVAL", "LATCHKEY_VAULT_APPROLE_ROLEID");
  }

  private void assertWarns(CapturedOutput output, List<String> silent, List<String> ignored) {
    start(Stream.concat(silent.stream(), ignored.stream()));

    assertThat(named(output))
        .containsExactlyInAnyOrderElementsOf(
            ignored.stream().map(each -> each.substring(0, each.indexOf('='))).toList());
    assertThat(output).doesNotContain("canary");
  }

  private static List<String> named(CapturedOutput output) {
    return WARNING.matcher(output.getAll()).results().map(each -> each.group(1)).toList();
  }

  private void start(Stream<String> settings) {
    new SpringApplicationBuilder(Application.class)
        .web(WebApplicationType.NONE)
        .environment(environment)
        .run(settings.map("--latchkey."::concat).toArray(String[]::new))
        .close();
  }

  @ImportAutoConfiguration({
    KeysetAutoConfiguration.class,
    RotatingSecretAutoConfiguration.class,
    RotationStatusAutoConfiguration.class
  })
  static class Application {}
}
