package dev.latchkey.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.latchkey.LatchkeyException;
import dev.latchkey.key.KeysetId;
import java.util.HashSet;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.mock.env.MockEnvironment;

/** Spring puts beans into hash maps, and logs them, before the first keyset is read. */
final class BackendProxiesTests {

  @ParameterizedTest
  @ValueSource(strings = {"bean", "memory"})
  void areOrdinaryObjectsBeforeThereAreBeans(String type) {
    try (Backend backend = open(type);
        Backend other = open(type)) {
      List<Object> ports =
          List.of(backend.keysets(), backend.keyEncryptionKeys(), backend.secrets());

      assertThat(ports).allMatch(each -> List.of(each).contains(each));
      assertThat(new HashSet<>(List.of(backend, other, backend))).hasSize(2);
      assertThat(backend.toString()).contains("KeysetStore", "KeyEncryptionKeys");
    }
  }

  @Test
  void namesThePropertyWhenTheBeanIsUsedWithoutAnApplication() {
    try (Backend backend = open("bean")) {
      assertThatExceptionOfType(LatchkeyException.class)
          .isThrownBy(() -> backend.keysets().load(new KeysetId("shop", "orders")))
          .withMessageStartingWith("latchkey.store.type=bean needs the application's KeysetStore");
    }
  }

  private static Backend open(String type) {
    return Backend.create(
        new MockEnvironment()
            .withProperty("latchkey.store.type", type)
            .withProperty("latchkey.kms.type", type));
  }
}
