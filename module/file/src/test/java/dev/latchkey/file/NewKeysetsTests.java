package dev.latchkey.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.crypto.tink.Aead;
import dev.latchkey.LatchkeyException;
import dev.latchkey.autoconfigure.RotatingKeyAutoConfiguration;
import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.property.internal.InMemory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.env.MapPropertySource;

/** When a keyset is created in a store that lasts, here in the embedded store. */
class NewKeysetsTests {

  private static final byte[] TEXT = {1, 2, 3};

  @TempDir private Path root;

  @ParameterizedTest
  @CsvSource({"shop, shop-api, shop", "'', shop, application", "shop, '', shop"})
  void keepsTheKeysOfARenamedApplicationWithTheFirstLineThatItOffers(
      String before, String after, String owner) throws IOException {
    byte[] ciphertext = encrypt(named(before));
    byte[] store = Files.readAllBytes(root.resolve("store/store"));

    LatchkeyException refusal =
        refusal(named(after).withPropertyValues("latchkey.keysets.added.template=AES256_GCM"));

    assertThat(refusal).hasMessageContaining("the store has its keys for '%s'", owner);
    assertThat(root.resolve("store/store")).hasBinaryContent(store);
    named(after)
        .withPropertyValues(lines(refusal).get(0))
        .run(it -> assertThat(it.getBean(Aead.class).decrypt(ciphertext, TEXT)).isEqualTo(TEXT));
  }

  @ParameterizedTest
  @CsvSource({
    "'',            application-default.properties,   billing",
    "'local,prod',  application-prod.properties,      billing-prod",
    "'worker,prod', application-prod.properties,      billing-prod",
    "'local,eu.live', application-eu.live.properties, billing-eu-live",
    "dev,           application-dev.properties,       billing-dev"
  })
  void givesANewApplicationItsOwnKeysWithTheSecondLine(String profiles, String file, String owner) {
    encrypt(named("shop"));
    ApplicationContextRunner billing =
        named("billing").withPropertyValues("spring.profiles.active=" + profiles);

    LatchkeyException refusal = refusal(billing);

    assertThat(lines(refusal)).containsExactly("latchkey.owner=shop", "latchkey.owner=" + owner);
    assertThat(refusal.action()).contains("add this line to " + file);
    assertThat(encrypt(billing.withPropertyValues(lines(refusal).get(1)))).isNotEmpty();
  }

  @Test
  void createsAFirstKeysetWhoseNameNoOtherOwnerHas() {
    encrypt(application("billing", "old-orders"));

    assertThat(encrypt(named("shop"))).isNotEmpty();
  }

  @Test
  void createsAnyKeysetOfAnOwnerThatAlreadyHasOne() {
    encrypt(application("billing", "invoices"));
    encrypt(named("shop"));

    assertThat(encrypt(named("billing"))).isNotEmpty();
  }

  @Test
  void createsTheKeysetOfATest() {
    encrypt(named("shop"));

    assertThat(encrypt(asTest(named("shop-api")))).isNotEmpty();
  }

  @Test
  void importsAKeysetWhoseNameAnotherOwnerHas() {
    String old = root.resolve("old").toString();
    byte[] ciphertext =
        encrypt(named("billing").withPropertyValues("latchkey.store.file.directory=" + old));
    encrypt(named("shop"));

    named("billing")
        .withPropertyValues("latchkey.keysets.orders.import-from=file-store:" + old)
        .run(it -> assertThat(it.getBean(Aead.class).decrypt(ciphertext, TEXT)).isEqualTo(TEXT));
  }

  @Test
  void letsAPlainTestUseAKeyInMemory() {
    assertThat(encrypt(named("shop").withPropertyValues("latchkey.kms.type=memory"))).isNotEmpty();
  }

  private ApplicationContextRunner named(String name) {
    return application(name, "orders");
  }

  private ApplicationContextRunner application(String name, String keyset) {
    return new ApplicationContextRunner()
        .withConfiguration(
            AutoConfigurations.of(
                KeysetAutoConfiguration.class, RotatingKeyAutoConfiguration.class))
        .withPropertyValues(
            "spring.application.name=" + name,
            "latchkey.store.type=file",
            "latchkey.store.file.directory=" + root.resolve("store"),
            "latchkey.store.file.key=" + root.resolve("key"),
            "latchkey.keysets.%s.template=AES256_GCM".formatted(keyset));
  }

  private static ApplicationContextRunner asTest(ApplicationContextRunner application) {
    return application.withInitializer(
        it ->
            it.getEnvironment()
                .getPropertySources()
                .addLast(new MapPropertySource(InMemory.TEST_SOURCE, Map.of())));
  }

  private static byte[] encrypt(ApplicationContextRunner application) {
    AtomicReference<byte[]> ciphertext = new AtomicReference<>();
    application.run(it -> ciphertext.set(it.getBean(Aead.class).encrypt(TEXT, TEXT)));
    return ciphertext.get();
  }

  private static LatchkeyException refusal(ApplicationContextRunner application) {
    Throwable failure = catchThrowableOfType(RuntimeException.class, () -> encrypt(application));
    assertThat(failure).rootCause().isInstanceOf(LatchkeyException.class);
    return (LatchkeyException) NestedExceptionUtils.getMostSpecificCause(failure);
  }

  private static List<String> lines(LatchkeyException refusal) {
    return Pattern.compile("(?m)(?<=^ {4})latchkey\\S+")
        .matcher(refusal.action())
        .results()
        .map(MatchResult::group)
        .toList();
  }
}
