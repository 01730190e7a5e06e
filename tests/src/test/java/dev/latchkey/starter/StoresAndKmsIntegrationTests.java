package dev.latchkey.starter;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.crypto.tink.Aead;
import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.jdbc.JdbcStoreAutoConfiguration;
import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.KeysetAccess;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.key.document.OperatorNeededException;
import dev.latchkey.key.live.internal.KeysetRegistry;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.key.rotation.internal.Rotator;
import dev.latchkey.store.Backend;
import dev.latchkey.store.StorePolicies.Access;
import dev.latchkey.store.StorePolicies.Keyset;
import dev.latchkey.test.BaoServer;
import dev.latchkey.test.KeysetErasureContract;
import dev.latchkey.test.MotoServer;
import dev.latchkey.test.internal.database.PostgresServer;
import dev.latchkey.test.internal.software.SoftHsm;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.kms.KmsClient;

/** Any store works with any KMS. */
class StoresAndKmsIntegrationTests {

  private static final Class<?>[] AUTO_CONFIGURATIONS = {
    DataSourceAutoConfiguration.class,
    JdbcStoreAutoConfiguration.class,
    KeysetAutoConfiguration.class
  };

  private static final byte[] TEXT = {1, 2, 3};
  private static final byte[] NONE = {};
  private static final String SOURCE = "latchkey.keysets.orders.import.";

  private static Path directory = Path.of("");
  private static String mount = "";
  private static String transit = "";

  /** In an order in which neighbors have neither the store nor the KMS in common. */
  enum Pair {
    FILE_FILE,
    VAULT_TRANSIT,
    JDBC_AWS,
    FILE_PKCS11,
    VAULT_FILE,
    JDBC_TRANSIT,
    FILE_AWS,
    VAULT_PKCS11,
    JDBC_FILE,
    FILE_TRANSIT,
    VAULT_AWS,
    JDBC_PKCS11;

    String store() {
      return name().substring(0, name().indexOf('_')).toLowerCase();
    }

    /** What an application sets to use the pair, each time for a new keyset. */
    List<String> properties(String use) {
      String kms = name().substring(name().indexOf('_') + 1).toLowerCase();
      return List.of(
          "store.type=" + store(),
          "store.file.directory=" + directory.resolve(this + use),
          "store.vault.path=" + this + use,
          "store.jdbc.table=" + this + use,
          "kms.type=" + kms);
    }

    String[] importing(Pair source, String use) {
      String from =
          source.store().equals("file")
              ? "file-store:" + directory.resolve(source + use)
              : source.store() + ":";
      return Stream.concat(
              source.properties(use).stream()
                  .filter(each -> !each.startsWith("store.type"))
                  .map(each -> SOURCE + each),
              Stream.of("latchkey.keysets.orders.import-from=" + from))
          .toArray(String[]::new);
    }
  }

  @BeforeAll
  static void prepare(@TempDir Path temporary) throws IOException {
    directory = temporary.toRealPath();
    mount = BaoServer.shared().mountKv(2);
    transit = BaoServer.shared().mountTransit();
    System.setProperty("aws.accessKeyId", "id");
    System.setProperty("aws.secretAccessKey", "secret");
    createAlias("shop/orders");
  }

  private static KmsClient aws() {
    return KmsClient.builder()
        .region(Region.EU_WEST_1)
        .endpointOverride(MotoServer.shared().uri())
        .build();
  }

  private static void createAlias(String keyset) {
    try (KmsClient kms = aws()) {
      String key = kms.createKey().keyMetadata().keyId();
      kms.createAlias(it -> it.aliasName("alias/latchkey/" + keyset).targetKeyId(key));
    }
  }

  @AfterAll
  static void forgetCredentials() {
    System.clearProperty("aws.accessKeyId");
    System.clearProperty("aws.secretAccessKey");
  }

  /** Each pair takes the keyset over from the one before, and the first pair from the last. */
  @Test
  void decryptsEverythingFromBeforeInEveryOtherStoreAndKms() {
    List<byte[]> made = new ArrayList<>();
    List<String> keys = new ArrayList<>();
    Pair source = null;
    for (Pair target : Pair.values()) {
      move(source, target, "_moved", made, keys);
      source = target;
    }
    move(source, Pair.FILE_FILE, "_back", made, keys);
  }

  private static void move(
      @Nullable Pair source, Pair target, String use, List<byte[]> made, List<String> keys) {
    application(target, use)
        .withPropertyValues(source == null ? new String[0] : target.importing(source, "_moved"))
        .run(
            context -> {
              assertThat(context).as("%s to %s", source, target).hasNotFailed();
              Rotator orders = orders(context);
              if (source != null) {
                assertThat(keys(orders)).as("%s to %s", source, target).isEqualTo(keys);
              }
              for (byte[] each : made) {
                assertThat(aead(context).decrypt(each, NONE)).isEqualTo(TEXT);
              }
              orders.perform(KeyAction.ROTATE, null, true, "unknown");
              made.add(aead(context).encrypt(TEXT, NONE));
              keys.clear();
              keys.addAll(keys(orders));
            });
  }

  /**
   * A destruction moves the keyset to a new key of the HSM, and an operator deletes the old one.
   */
  @Test
  void restoresFromMemoryAfterADumpWhoseKeyEncryptionKeyIsGone() {
    ApplicationContextRunner application =
        application(Pair.JDBC_PKCS11, "_dump").withPropertyValues("spring.application.name=dump");
    KeysetId id = new KeysetId("dump", "orders");
    PostgresServer database = PostgresServer.shared();
    application.run(
        running -> {
          Rotator orders = orders(running);
          Backend backend = running.getBean(Backend.class);
          KeyEncryptionKeys hsm = backend.keyEncryptionKeys();
          String old = hsm.newestVersion(id).orElseThrow().key();
          database.execute("create table dump as select * from JDBC_PKCS11_dump");
          byte[] stored =
              Base64.getDecoder().decode(backend.keysets().load(id).orElseThrow().content());
          int metadata = ByteBuffer.wrap(stored).getInt("LATCHKEY".length() + 1);
          hsm.fence(id, Arrays.copyOfRange(stored, 13 + metadata, stored.length));
          orders.perform(KeyAction.ROTATE, null, true, "unknown");
          byte[] made = aead(running).encrypt(TEXT, NONE);
          SoftHsm.shared().delete(old);
          database.execute(
              "delete from JDBC_PKCS11_dump; insert into JDBC_PKCS11_dump select * from dump");

          orders.refresh();
          assertThat(orders.status().frozen()).isTrue();
          assertThat(orders.status().problem()).contains("DO NOT RESTART");
          orders.perform(KeyAction.RESTORE, null, false, "unknown");

          assertThat(orders.status().frozen()).isFalse();
          application.run(next -> assertThat(aead(next).decrypt(made, NONE)).isEqualTo(TEXT));
        });
  }

  @Test
  void printsThePoliciesOfBoth() {
    Access orders =
        new Access(
            List.of(new Keyset(new KeysetId("shop", "orders"), KeysetAccess.OWN, false, true)),
            List.of());
    application(Pair.JDBC_AWS, "_policies")
        .run(
            context ->
                assertThat(context.getBean(Backend.class).policies().texts(orders))
                    .extractingByKey("application")
                    .asString()
                    .contains(
                        "GRANT SELECT, INSERT, UPDATE ON JDBC_AWS_policies TO <user>;",
                        "\"kms:GenerateDataKey\""));
  }

  @Test
  void refusesAnExposedTokenOfTheOldServerAsItDoesThatOfTheNewOne() {
    application(Pair.FILE_FILE, "_exposed")
        .withPropertyValues(
            "latchkey.keysets.orders.import-from=vault:",
            "latchkey.vault.require-external-credentials=true")
        .withSystemProperties(SOURCE + "vault.token=canary")
        .run(
            context ->
                assertThat(context)
                    .getFailure()
                    .hasStackTraceContaining(SOURCE + "vault.token is exposed in the command line")
                    .hasMessageNotContaining("canary")
                    .rootCause()
                    .hasMessageNotContaining("canary"));
  }

  /** Each store and each KMS. */
  @Nested
  @ParameterizedClass
  @EnumSource(names = {"FILE_FILE", "VAULT_TRANSIT", "JDBC_AWS", "FILE_PKCS11", "JDBC_FILE"})
  class ErasureTests extends Erasure {

    ErasureTests(Pair pair) {
      super(pair);
    }
  }

  @Nested
  @Tag("thorough")
  @ParameterizedClass
  @EnumSource(
      mode = EnumSource.Mode.EXCLUDE,
      names = {"FILE_FILE", "VAULT_TRANSIT", "JDBC_AWS", "FILE_PKCS11", "JDBC_FILE"})
  class ErasureInOtherPairsTests extends Erasure {

    ErasureInOtherPairsTests(Pair pair) {
      super(pair);
    }
  }

  /** The store and the KMS of one application erase destroyed keys together. */
  abstract static class Erasure extends KeysetErasureContract {

    private static final Pattern DELETION =
        Pattern.compile(
            "(aws kms schedule-key-deletion|pkcs11-tool) .*(--key-id|--label) (\\S+).*");

    private static ConfigurableApplicationContext context = new GenericApplicationContext();

    private final Backend backend;

    /** An extension can report a missing server here, but not in a class invocation's callback. */
    Erasure(Pair pair) {
      if (!context.isActive()) {
        open(pair);
      }
      backend = context.getBean(Backend.class);
    }

    private static void open(Pair pair) {
      AnnotationConfigApplicationContext opened = new AnnotationConfigApplicationContext();
      TestPropertyValues.of(properties(pair, "_erasure")).applyTo(opened);
      opened.register(AUTO_CONFIGURATIONS);
      opened.refresh();
      context = opened;
    }

    @AfterParameterizedClassInvocation
    static void close() {
      context.close();
    }

    @Override
    protected KeysetStore store() {
      return backend.keysets();
    }

    @Override
    protected KeyEncryptionKeys keyEncryptionKeys() {
      return backend.keyEncryptionKeys();
    }

    @Override
    protected void prepare(KeysetId keyset) {
      createAlias(keyset.toString());
    }

    @Override
    protected void operate(KeysetId keyset, OperatorNeededException needed) {
      if (needed.commands().isEmpty()) {
        MotoServer.shared().deleteScheduledKeys();
      }
      for (String command : needed.commands()) {
        Matcher deletion = DELETION.matcher(command);
        if (!deletion.matches()) {
          replaceKey(keyset);
        } else if (command.startsWith("aws")) {
          schedule(deletion.group(3));
        } else {
          SoftHsm.shared().delete(deletion.group(3));
        }
      }
    }

    private static void replaceKey(KeysetId keyset) {
      try (KmsClient kms = aws()) {
        String next = kms.createKey().keyMetadata().keyId();
        kms.updateAlias(it -> it.aliasName("alias/latchkey/" + keyset).targetKeyId(next));
      }
    }

    private static void schedule(String key) {
      try (KmsClient kms = aws()) {
        kms.scheduleKeyDeletion(it -> it.keyId(key).pendingWindowInDays(7));
      }
    }
  }

  private static ApplicationContextRunner application(Pair pair, String use) {
    return new ApplicationContextRunner()
        .withConfiguration(AutoConfigurations.of(AUTO_CONFIGURATIONS))
        .withPropertyValues(properties(pair, use));
  }

  private static String[] properties(Pair pair, String use) {
    return Stream.concat(
            Stream.of(
                "spring.application.name=shop",
                "spring.datasource.url=" + PostgresServer.shared().url(),
                "spring.datasource.username=postgres",
                "latchkey.store.jdbc.initialize-schema=always",
                "latchkey.keysets.orders.template=AES256_GCM",
                "latchkey.store.file.key=" + directory.resolve("key"),
                "latchkey.vault.uri=" + BaoServer.shared().uri(),
                "latchkey.vault.token=" + BaoServer.shared().rootToken(),
                "latchkey.store.vault.mount=" + mount,
                "latchkey.store.vault.transit-mount=" + transit,
                "latchkey.kms.aws.region=eu-west-1",
                "latchkey.kms.aws.endpoint=" + MotoServer.shared().uri(),
                "latchkey.kms.pkcs11.library=" + SoftHsm.shared().library(),
                "latchkey.kms.pkcs11.pin-file=" + SoftHsm.shared().pinFile()),
            pair.properties(use).stream().map(each -> "latchkey." + each))
        .toArray(String[]::new);
  }

  private static Rotator orders(ApplicationContext context) {
    return context.getBean(RotationService.class).find("orders").orElseThrow();
  }

  private static List<String> keys(Rotator rotator) {
    return rotator.status().metadata().keys().stream()
        .map((KeyMetadata key) -> key.id() + " " + key.state())
        .toList();
  }

  private static Aead aead(ApplicationContext context) {
    return context.getBean(KeysetRegistry.class).primitive("orders", Aead.class);
  }
}
