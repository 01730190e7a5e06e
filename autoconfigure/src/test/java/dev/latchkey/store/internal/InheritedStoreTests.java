package dev.latchkey.store.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.latchkey.LatchkeyException;
import dev.latchkey.store.Backend;
import dev.latchkey.store.internal.disk.ProcessKind;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.env.OriginTrackedMapPropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.mock.env.MockEnvironment;

class InheritedStoreTests {

  private static final String ADDRESS = "https://vault.example.org";

  private final MockEnvironment environment = new MockEnvironment();

  @ParameterizedTest
  @CsvSource({
    "vault.uri=ADDRESS,             vault",
    "vault.uri=${VAULT_ADDR},       vault",
    "kms.type=bean,                 jdbc",
    "store.file.directory=/var/lib, file"
  })
  void refusesTheMemoryStoreBelowTheSettingOfAnotherStore(String prod, String type) {
    files("store.type=memory keysets.orders.template=AES256_GCM", prod);

    assertThatThrownBy(() -> Backend.create(environment))
        .hasMessageStartingWith("Keys would be lost at each restart")
        .isInstanceOfSatisfying(
            LatchkeyException.class,
            ex -> assertThat(ex.action()).contains("    latchkey.store.type=" + type));
  }

  @ParameterizedTest
  @CsvSource({
    "vault.uri=ADDRESS,                   store.type=memory",
    "store.type=memory vault.uri=ADDRESS, owner=shop",
    "store.type=memory vault.uri=ADDRESS, vault.uri=",
    "store.type=memory keysets.orders.template=AES256_GCM, kms.type=memory"
  })
  void opensTheMemoryStoreThatWasChosenOnPurpose(String main, String prod) {
    files(main, prod);

    try (Backend backend = Backend.create(environment)) {
      assertThat(backend.isInMemory()).isTrue();
    }
  }

  @Test
  void refusesTheMemoryStoreBelowAVariableExceptInATest() {
    environment.getPropertySources().addLast(file("main", "store.type=memory"));
    addressFromVariable();
    assertThatNoException().isThrownBy(() -> Backend.create(environment).close());

    ProcessKind.SERVER.assumeIn(environment);
    assertThatThrownBy(() -> Backend.create(environment)).hasMessageContaining("vault.uri is set");
  }

  private void files(String main, String prod) {
    ProcessKind.SERVER.assumeIn(environment);
    environment.getPropertySources().addLast(file("prod", prod));
    environment.getPropertySources().addLast(file("main", main));
  }

  private static OriginTrackedMapPropertySource file(String name, String lines) {
    return new OriginTrackedMapPropertySource(
        name,
        Stream.of(lines.replace("ADDRESS", ADDRESS).split(" "))
            .map(line -> line.split("=", 2))
            .collect(Collectors.toMap(it -> "latchkey." + it[0], it -> it[1])));
  }

  private void addressFromVariable() {
    environment
        .getPropertySources()
        .addFirst(
            new SystemEnvironmentPropertySource(
                "systemEnvironment", Map.of("LATCHKEY_VAULT_URI", ADDRESS)));
  }
}
