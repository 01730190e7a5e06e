package dev.latchkey.awskms;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.crypto.tink.Aead;
import dev.latchkey.LatchkeyException;
import dev.latchkey.autoconfigure.RotatingKeyAutoConfiguration;
import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.internal.LostKeys;
import dev.latchkey.key.KeysetAccess;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.store.Backend;
import dev.latchkey.store.StoreContext;
import dev.latchkey.store.StorePolicies.Access;
import dev.latchkey.store.StorePolicies.Keyset;
import dev.latchkey.test.MotoServer;
import java.security.GeneralSecurityException;
import java.time.Clock;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.bootstrap.BootstrapRegistry.InstanceSupplier;
import org.springframework.boot.bootstrap.DefaultBootstrapContext;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.env.StandardEnvironment;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.kms.KmsClient;

class AwsKmsProviderIntegrationTests {

  private final ApplicationContextRunner application =
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  KeysetAutoConfiguration.class, RotatingKeyAutoConfiguration.class))
          .withPropertyValues(
              "spring.application.name=shop",
              "latchkey.store.type=memory",
              "latchkey.kms.type=aws",
              "latchkey.keysets.orders.template=AES256_GCM");

  @BeforeAll
  static void createKey() {
    System.setProperty("aws.accessKeyId", "id");
    System.setProperty("aws.secretAccessKey", "secret");
    try (KmsClient client = client()) {
      String key = client.createKey().keyMetadata().keyId();
      client.createAlias(it -> it.aliasName("alias/latchkey/shop/orders").targetKeyId(key));
    }
  }

  private static KmsClient client() {
    return KmsClient.builder()
        .region(Region.EU_WEST_1)
        .endpointOverride(MotoServer.shared().uri())
        .build();
  }

  @AfterAll
  static void forgetCredentials() {
    System.clearProperty("aws.accessKeyId");
    System.clearProperty("aws.secretAccessKey");
  }

  @Test
  void wrapsKeysetsWithTheClientOfTheProperties() {
    application
        .withPropertyValues(
            "latchkey.kms.aws.region=eu-west-1",
            "latchkey.kms.aws.endpoint=" + MotoServer.shared().uri())
        .run(
            context -> {
              Aead aead = context.getBean("ordersAead", Aead.class);
              byte[] ciphertext = aead.encrypt("text".getBytes(UTF_8), null);
              assertThat(aead.decrypt(ciphertext, null)).asString(UTF_8).isEqualTo("text");
              assertThat(
                      context
                          .getBean(Backend.class)
                          .policies()
                          .texts(
                              new Access(
                                  List.of(
                                      new Keyset(
                                          new KeysetId("shop", "orders"),
                                          KeysetAccess.OWN,
                                          false,
                                          true)),
                                  List.of())))
                  .containsOnlyKeys("application", "consumer")
                  .extractingByKey("application")
                  .asString()
                  .contains("\"arn:aws:kms:eu-west-1:*:key/*\"");
            });
  }

  @Test
  void usesTheClientOfTheApplicationButNotInCalls() {
    application
        .withBean(KmsClient.class, AwsKmsProviderIntegrationTests::client)
        .run(
            context -> {
              Aead aead = context.getBean("ordersAead", Aead.class);
              context.getBean(KmsClient.class).close();
              assertThat(aead.decrypt(aead.encrypt(new byte[1], null), null)).hasSize(1);
            });
  }

  @Test
  void usesTheClientThatTheApplicationRegisteredForStartup() throws GeneralSecurityException {
    DefaultBootstrapContext bootstrap = new DefaultBootstrapContext();
    bootstrap.register(KmsClient.class, InstanceSupplier.from(() -> client()));
    StoreContext withoutRegion =
        new StoreContext(new StandardEnvironment(), Clock.systemUTC(), bootstrap);

    KeyEncryptionKeys keys = new AwsKmsProvider().open(withoutRegion);

    assertThat(keys.forKeyset(new KeysetId("shop", "orders")).encrypt(new byte[1], null))
        .isNotEmpty();
  }

  @Test
  void failsWithTheCommandsThatCreateAllMissingKeys() {
    application
        .withBean(KmsClient.class, AwsKmsProviderIntegrationTests::client)
        .withPropertyValues(
            "latchkey.keysets.tokens.template=AES256_GCM",
            "latchkey.keysets.sessions.template=AES256_GCM")
        .run(
            context ->
                assertThat(context.getStartupFailure())
                    .rootCause()
                    .isInstanceOfSatisfying(
                        LatchkeyException.class,
                        ex ->
                            assertThat(ex.action())
                                .contains(
                                    "aws kms create-alias --region eu-west-1 --alias-name"
                                        + " alias/latchkey/shop/tokens",
                                    "aws kms create-alias --region eu-west-1 --alias-name"
                                        + " alias/latchkey/shop/sessions")));
  }

  @Test
  void failsWithTheCommandsForAnOperatorWhenAKeysetMayNotBeCreated() {
    application
        .withBean(KmsClient.class, AwsKmsProviderIntegrationTests::client)
        .withPropertyValues(
            "latchkey.keysets.invoices.template=AES256_GCM",
            "latchkey.keysets.invoices.create=never")
        .run(
            context ->
                assertThat(context.getStartupFailure())
                    .rootCause()
                    .hasMessageStartingWith("Keyset invoices does not exist")
                    .isInstanceOfSatisfying(
                        LatchkeyException.class,
                        ex ->
                            assertThat(ex.action())
                                .isEqualTo(
                                    LostKeys.ADVICE
                                        + "\n\n"
                                        + """
                                    Its key-encryption key does not exist either. If the keyset is \
                                    new, an operator runs:

                                        key=$(aws kms create-key --region eu-west-1 --query \
                                    KeyMetadata.KeyId --output text \\
                                            --description 'Latchkey keyset shop/invoices' --tags \
                                    TagKey=latchkey:owner,TagValue=shop)
                                        aws kms create-alias --region eu-west-1 --alias-name \
                                    alias/latchkey/shop/invoices --target-key-id $key

                                    Then start the application once with create=if-absent and a \
                                    policy that allows it, or check mount, path and owner. \
                                    If you set 'minimum-generation', the keyset has existed \
                                    before: restore it instead of creating other keys.\
                                    """)));
  }
}
