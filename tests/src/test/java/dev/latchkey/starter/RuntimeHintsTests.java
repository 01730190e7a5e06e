package dev.latchkey.starter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.aot.hint.predicate.RuntimeHintsPredicates.proxies;
import static org.springframework.aot.hint.predicate.RuntimeHintsPredicates.reflection;
import static org.springframework.aot.hint.predicate.RuntimeHintsPredicates.resource;

import com.google.crypto.tink.Aead;
import com.google.crypto.tink.proto.AesGcmKey;
import com.google.crypto.tink.proto.KeyData;
import com.google.crypto.tink.proto.Keyset;
import com.google.crypto.tink.proto.KeysetInfo;
import dev.latchkey.client.SecretClientAutoConfiguration;
import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.secret.SecretSource;
import dev.latchkey.store.KmsProvider;
import dev.latchkey.store.StoreProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.aot.hint.TypeReference;
import org.springframework.aot.hint.annotation.ReflectiveRuntimeHintsRegistrar;
import org.springframework.core.io.support.SpringFactoriesLoader;

/** What a native image of an application with all modules would contain. */
class RuntimeHintsTests {

  private static final RuntimeHints HINTS = new RuntimeHints();

  @BeforeAll
  static void register() {
    SpringFactoriesLoader.forResourceLocation("META-INF/spring/aot.factories")
        .load(RuntimeHintsRegistrar.class)
        .forEach(each -> each.registerHints(HINTS, RuntimeHintsTests.class.getClassLoader()));
    new ReflectiveRuntimeHintsRegistrar()
        .registerRuntimeHints(HINTS, SecretClientAutoConfiguration.class);
  }

  @ParameterizedTest
  @ValueSource(
      classes = {
        Keyset.class,
        Keyset.Key.class,
        Keyset.Builder.class,
        KeyData.class,
        KeyData.KeyMaterialType.class,
        KeysetInfo.class,
        AesGcmKey.class,
        AesGcmKey.Builder.class
      })
  void readsMessagesOfTink(Class<?> message) {
    assertThat(
            reflection().onType(message).withMemberCategory(MemberCategory.INVOKE_PUBLIC_METHODS))
        .accepts(HINTS);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "dev.latchkey.store.LatchkeyStoreProperties",
        "dev.latchkey.store.LatchkeyKmsProperties",
        "dev.latchkey.file.FileStoreProperties",
        "dev.latchkey.jdbc.JdbcStoreProperties",
        "dev.latchkey.awskms.AwsKmsProperties",
        "dev.latchkey.awsparameterstore.ParameterStoreProperties",
        "dev.latchkey.awssecretsmanager.AwsSecretsProperties",
        "dev.latchkey.directory.DirectoryProperties",
        "dev.latchkey.pkcs11.Pkcs11Properties",
        "dev.latchkey.vault.autoconfigure.LatchkeyVaultProperties",
        "dev.latchkey.vault.autoconfigure.VaultStoreProperties",
        "dev.latchkey.vault.internal.login.VaultLoginProperties",
        "dev.latchkey.vault.internal.login.VaultLoginProperties$AwsIam",
        "dev.latchkey.client.ClientSecret$Settings"
      })
  void bindsPropertiesBeforeThereAreBeans(String properties) throws Exception {
    assertThat(
            reflection()
                .onConstructorInvocation(Class.forName(properties).getDeclaredConstructors()[0]))
        .accepts(HINTS);
  }

  @ParameterizedTest
  @ValueSource(classes = {StoreProvider.class, KmsProvider.class})
  void findsStores(Class<?> provider) {
    assertThat(SpringFactoriesLoader.forDefaultResourceLocation().load(provider))
        .hasSizeGreaterThan(3)
        .allSatisfy(
            each ->
                assertThat(
                        reflection()
                            .onType(each.getClass())
                            .withMemberCategory(MemberCategory.INVOKE_DECLARED_CONSTRUCTORS))
                    .accepts(HINTS));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "dev.latchkey.awsparameterstore.ParameterSource",
        "dev.latchkey.awssecretsmanager.AwsSecretSource",
        "dev.latchkey.directory.DirectorySecretSource"
      })
  void findsSourcesOfSecrets(String source) {
    assertThat(
            reflection()
                .onType(TypeReference.of(source))
                .withMemberCategory(MemberCategory.INVOKE_DECLARED_CONSTRUCTORS))
        .accepts(HINTS);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "com.zaxxer.hikari.HikariDataSource",
        "org.springframework.jdbc.datasource.embedded.EmbeddedDatabase",
        "org.springframework.boot.jdbc.autoconfigure.PropertiesJdbcConnectionDetails"
      })
  void recognizesLibrariesByTheirTypes(String type) {
    assertThat(reflection().onType(TypeReference.of(type))).accepts(HINTS);
  }

  @Test
  void callsStoresThatAreBeans() {
    assertThat(proxies().forInterfaces(KeysetStore.class)).accepts(HINTS);
    assertThat(proxies().forInterfaces(KeyEncryptionKeys.class)).accepts(HINTS);
    assertThat(proxies().forInterfaces(Aead.class)).accepts(HINTS);
    assertThat(proxies().forInterfaces(SecretSource.class)).accepts(HINTS);
    assertThat(reflection().onMethodInvocation(KeysetStore.class, "load")).accepts(HINTS);
  }

  @Test
  void printsTheScriptOfAMissingTable() {
    assertThat(resource().forResource("dev/latchkey/jdbc/schema-postgresql.sql")).accepts(HINTS);
  }
}
