package dev.latchkey.autoconfigure.diagnostics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.google.crypto.tink.Aead;
import com.google.crypto.tink.Mac;
import com.google.crypto.tink.PublicKeySign;
import dev.latchkey.annotation.RotatingKey;
import dev.latchkey.autoconfigure.RotatingKeyAutoConfiguration;
import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.secret.RotatingSecret;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.util.ResourceUtils;

@ExtendWith(OutputCaptureExtension.class)
class RotatingKeyFailureAnalyzerTests {

  private static final String PACKAGE_AND_CLASS = RotatingKeyFailureAnalyzerTests.class.getName();

  @Test
  void suggestsTheNearestKeysetWhenItsNameIsMistyped(CapturedOutput output) {
    assertThat(failureOf(Typo.class, output))
        .isEqualTo(
            """
            Description:

            Parameter 'aead' of the constructor of %s$Typo requires the keyset 'oders', which is not configured

            Action:

            Did you mean 'orders'? If not, add the keyset: latchkey.keysets.oders.template=AES256_GCM
            """
                .formatted(PACKAGE_AND_CLASS));
  }

  @Test
  void suggestsATemplateForTheTypeWhenNoKeysetIsSimilar(CapturedOutput output) {
    assertThat(failureOf(Unknown.class, output))
        .isEqualTo(
            """
            Description:

            Field 'mac' of %s$Unknown requires the keyset 'invoices', which is not configured

            Action:

            Add the keyset: latchkey.keysets.invoices.template=HMAC_SHA256_256BITTAG
            """
                .formatted(PACKAGE_AND_CLASS));
  }

  @Test
  void listsThePrimitivesOfTheTemplateWhenItLacksTheType(CapturedOutput output) {
    assertThat(failureOf(Unsupported.class, output))
        .isEqualTo(
            """
            Description:

            Parameter 'mac' of the method 'use' of %s$Unsupported requires Mac of the keyset 'orders', but its template AES256_GCM provides only Aead

            Action:

            Inject Aead. For Mac, use another keyset with a template such as HMAC_SHA256_256BITTAG.
            """
                .formatted(PACKAGE_AND_CLASS));
  }

  @Test
  void explainsPublicAccessWhenAPrivateKeyIsRequired(CapturedOutput output) {
    assertThat(
            failureOf(
                Signer.class,
                output,
                "--latchkey.keysets.receipts.template=ED25519",
                "--latchkey.keysets.receipts.owner=billing",
                "--latchkey.keysets.receipts.access=public"))
        .isEqualTo(
            """
            Description:

            Parameter 'signer' of the constructor of %s$Signer requires PublicKeySign of the keyset 'receipts', but latchkey.keysets.receipts.access is public, which provides only PublicKeyVerify

            Action:

            Inject PublicKeyVerify, or set latchkey.keysets.receipts.access=read and grant the application the policy of a consumer.
            """
                .formatted(PACKAGE_AND_CLASS));
  }

  @ParameterizedTest
  @MethodSource
  void listsTheKeysetsWhenTheAnnotationIsForgotten(
      Class<?> bean, String description, String action, CapturedOutput output) {
    assertThat(
            failureOf(
                bean,
                output,
                "--latchkey.keysets.cards.template=AES128_GCM",
                "--latchkey.secrets.payments.reference=vault@secret/payments"))
        .isEqualTo(
            "Description:\n\n%s\n\nAction:\n\n%s\n"
                .formatted(description.replace("$", PACKAGE_AND_CLASS + "$"), action));
  }

  static Stream<Arguments> listsTheKeysetsWhenTheAnnotationIsForgotten() {
    String all = ". Configured with Aead: cards, orders";
    String name = "Name the keyset, as in @RotatingKey(\"cards\") Aead" + all;
    return Stream.of(
        arguments(
            Forgotten.class,
            "Parameter 'aead' of the constructor of $Forgotten requires Aead, but does not name a"
                + " keyset",
            name),
        arguments(
            ForgottenInList.class,
            "Parameter 'all' of the constructor of $ForgottenInList requires Aead, but does not"
                + " name a keyset",
            name),
        arguments(
            ForgottenInMap.class,
            "Field 'all' of $ForgottenInMap requires Aead, but does not name a keyset",
            name),
        arguments(
            ForgottenInBeanMethod.class,
            "Parameter 'aead' of the method 'text' of $ForgottenInBeanMethod requires Aead, but"
                + " does not name a keyset",
            name),
        arguments(
            ForgottenListInBeanMethod.class,
            "Parameter 'all' of the method 'text' of $ForgottenListInBeanMethod requires Aead, but"
                + " does not name a keyset",
            name),
        arguments(
            ForgottenByProvider.class,
            "Parameter 'provider' of the constructor of $ForgottenByProvider requires Aead, but"
                + " does not name a keyset",
            name),
        arguments(
            ForgottenInArray.class,
            "Parameter 'all' of the constructor of $ForgottenInArray requires Aead, but does not"
                + " name a keyset",
            name),
        arguments(
            ForgottenWhereOptional.class,
            "Parameter 'aead' of the constructor of $ForgottenWhereOptional requires Aead, but does"
                + " not name a keyset",
            name),
        arguments(
            ForgottenWhereNullable.class,
            "Parameter 'aead' of the method 'text' of $ForgottenWhereNullable requires Aead, but"
                + " does not name a keyset",
            name),
        arguments(
            ForgottenInOptionalField.class,
            "Field 'aead' of $ForgottenInOptionalField requires Aead, but does not name a keyset",
            name),
        arguments(
            ForgottenInOptionalSetter.class,
            "Parameter 'aead' of the method 'setAead' of $ForgottenInOptionalSetter requires Aead,"
                + " but does not name a keyset",
            name),
        arguments(
            ForgottenSecret.class,
            "Parameter 'payments' of the constructor of $ForgottenSecret requires RotatingSecret,"
                + " but does not name a secret",
            "Name the secret, as in @RotatingKey(\"payments\") RotatingSecret. Configured with"
                + " RotatingSecret: payments"),
        arguments(
            NotCopied.class,
            "Parameter 'aead' of the constructor of $NotCopied requires Aead, but does not name a"
                + " keyset",
            "The field has @RotatingKey, the constructor's parameter does not. If Lombok generates"
                + " the constructor, add this line to lombok.config:\n\n"
                + "    lombok.copyableAnnotations += dev.latchkey.annotation.RotatingKey\n\n"
                + "Then run your build's `clean`, since Gradle does not compile again for a change of that file."),
        arguments(
            QualifiedTypo.class,
            "Parameter 'aead' of the constructor of $QualifiedTypo requires the keyset 'oders',"
                + " which is not configured",
            "Did you mean 'orders'? If not, add the keyset:"
                + " latchkey.keysets.oders.template=AES256_GCM"),
        arguments(
            SetterTypo.class,
            "Parameter 'aead' of the method 'setAead' of $SetterTypo requires the keyset 'oders',"
                + " which is not configured",
            "Did you mean 'orders'? If not, add the keyset:"
                + " latchkey.keysets.oders.template=AES256_GCM"),
        arguments(
            SetterParameterTypo.class,
            "Parameter 'aead' of the method 'setAead' of $SetterParameterTypo requires the keyset"
                + " 'oders', which is not configured",
            "Did you mean 'orders'? If not, add the keyset:"
                + " latchkey.keysets.oders.template=AES256_GCM"));
  }

  @Test
  void suggestsTheNearestSecretWhenItsNameIsMistyped(CapturedOutput output) {
    assertThat(
            failureOf(
                Payments.class, output, "--latchkey.secrets.paiments.reference=vault@kv/paiments"))
        .isEqualTo(
            """
            Description:

            Field 'payments' of %s$Payments requires the secret 'payments', which is not configured

            Action:

            Did you mean 'paiments'? If not, add the secret: latchkey.secrets.payments.reference=vault@secret/payments
            """
                .formatted(PACKAGE_AND_CLASS));
  }

  @Test
  void failsWhenASecretIsInjectedAsAKeyset(CapturedOutput output) {
    assertThat(
            failureOf(Typo.class, output, "--latchkey.secrets.oders.reference=vault@kv/payments"))
        .isEqualTo(
            """
            Description:

            Parameter 'aead' of the constructor of %s$Typo requires Aead of 'oders', which is a secret

            Action:

            Inject a RotatingSecret, or name a keyset.
            """
                .formatted(PACKAGE_AND_CLASS));
  }

  @Test
  void listsThePrimitivesWhenTheTypeIsNotOne(CapturedOutput output) {
    assertThat(failureOf(NoPrimitive.class, output))
        .contains(
            "requires String of the keyset 'orders', but its template AES256_GCM provides only"
                + " Aead")
        .endsWith("Inject Aead.\n");
  }

  @Test
  void explainsThatLatchkeyIsDisabledWhenItIs(CapturedOutput output) {
    assertThat(failureOf(Typo.class, output, "--latchkey.enabled=false"))
        .contains("requires the keyset 'oders', but latchkey.enabled is false")
        .contains("Remove latchkey.enabled=false", "latchkey.store.type=memory");
  }

  @Test
  void namesFileAndLineWhenATemplateIsUnknown(CapturedOutput output, @TempDir Path directory)
      throws IOException {
    Path file = directory.resolve("application.properties");
    Files.writeString(file, "# keys\nlatchkey.keysets.invoices.template=AES256_GMC\n");

    assertThat(failureOf(Good.class, output, "--spring.config.location=" + file))
        .isEqualTo(
            """
            Description:

            latchkey.keysets.invoices.template (URL [%s] - 2:36): There is no key template 'AES256_GMC'

            Action:

            Did you mean 'AES256_GCM'?
            """
                .formatted(ResourceUtils.toURL("file:" + file)));
  }

  @Test
  void linksThePageThatExplainsTheFailure(CapturedOutput output) {
    assertThat(startupFailure(Typo.class, output))
        .endsWith("\n\nSee Latchkey's docs/reference/errors.md#injection-points\n");
  }

  @Test
  void leavesTheFailureToSpringBootWhenAnotherBeanIsMissing(CapturedOutput output) {
    assertThat(failureOf(Other.class, output))
        .contains("required a bean of type 'com.google.crypto.tink.Mac' that could not be found");
  }

  @Test
  void leavesTheFailureToSpringBootWhenADependencyOfAKeyIsMissing(CapturedOutput output) {
    assertThat(failureOf(Behind.class, output))
        .contains("required a bean of type 'java.lang.StringBuilder' that could not be found");
  }

  /** Returns the analysis without the link at its end. */
  private static String failureOf(Class<?> bean, CapturedOutput output, String... arguments) {
    return startupFailure(bean, output, arguments)
        .replaceFirst("\n\nSee Latchkey's docs/reference/errors.md\\S*", "");
  }

  private static String startupFailure(Class<?> bean, CapturedOutput output, String... arguments) {
    SpringApplicationBuilder application =
        new SpringApplicationBuilder(Application.class, bean)
            .web(WebApplicationType.NONE)
            .properties(
                "latchkey.store.type=memory", "latchkey.keysets.orders.template=AES256_GCM");
    assertThatException().isThrownBy(() -> application.run(arguments));
    String all = output.getAll().replace("\r\n", "\n");
    return all.substring(all.indexOf("Description:")).strip() + "\n";
  }

  @Configuration(proxyBeanMethods = false)
  @ImportAutoConfiguration({KeysetAutoConfiguration.class, RotatingKeyAutoConfiguration.class})
  static class Application {}

  static class Good {
    Good(@RotatingKey("orders") Aead aead) {}
  }

  static class Typo {
    Typo(@RotatingKey("oders") Aead aead) {}
  }

  static class Unknown {
    @RotatingKey("invoices")
    @SuppressWarnings("NullAway")
    Mac mac;
  }

  static class Payments {
    @RotatingKey("payments")
    @SuppressWarnings("NullAway")
    RotatingSecret payments;
  }

  static class Unsupported {
    @Autowired
    void use(@RotatingKey("orders") Mac mac) {}
  }

  static class Signer {
    Signer(@RotatingKey("receipts") PublicKeySign signer) {}
  }

  static class NoPrimitive {
    NoPrimitive(@RotatingKey("orders") String text) {}
  }

  static class Forgotten {
    Forgotten(Aead aead) {}
  }

  static class ForgottenInList {
    ForgottenInList(List<Aead> all) {}
  }

  static class ForgottenInMap {
    @Autowired
    @SuppressWarnings("NullAway")
    Map<String, Aead> all;
  }

  static class ForgottenInBeanMethod {
    @Bean
    String text(Aead aead) {
      return aead.toString();
    }
  }

  static class ForgottenListInBeanMethod {
    @Bean
    String text(List<Aead> all) {
      return all.toString();
    }
  }

  static class ForgottenByProvider {
    ForgottenByProvider(ObjectProvider<Aead> provider) {}
  }

  static class ForgottenInArray {
    ForgottenInArray(Aead... all) {}
  }

  static class ForgottenWhereOptional {
    ForgottenWhereOptional(Optional<Aead> aead) {}
  }

  static class ForgottenWhereNullable {
    @Bean
    String text(@Nullable Aead aead) {
      return "" + aead;
    }
  }

  static class ForgottenInOptionalField {
    @Autowired(required = false)
    @Nullable Aead aead;
  }

  static class ForgottenInOptionalSetter {
    @Autowired(required = false)
    void setAead(Aead aead) {}
  }

  static class ForgottenSecret {
    ForgottenSecret(RotatingSecret payments) {}
  }

  /** As Lombok generates it. */
  static class NotCopied {
    @RotatingKey("orders")
    private final Aead aead;

    NotCopied(Aead aead) {
      this.aead = aead;
    }
  }

  static class QualifiedTypo {
    QualifiedTypo(@Qualifier("oders") Aead aead) {}
  }

  static class SetterTypo {
    @RotatingKey("oders")
    void setAead(Aead aead) {}
  }

  static class SetterParameterTypo {
    void setAead(@RotatingKey("oders") Aead aead) {}
  }

  static class Other {
    Other(Mac mac) {}
  }

  static class Behind {
    Behind(@RotatingKey("orders") Aead aead) {}

    @Bean
    static Aead ordersAead(StringBuilder missing) {
      throw new IllegalStateException(missing.toString());
    }
  }
}
