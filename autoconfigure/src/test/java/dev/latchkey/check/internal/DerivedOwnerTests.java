package dev.latchkey.check.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.latchkey.LatchkeyException;
import dev.latchkey.internal.Purpose;
import dev.latchkey.key.KeysetId;
import dev.latchkey.property.internal.InMemory;
import dev.latchkey.property.internal.ProcessPurpose;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.core.env.MapPropertySource;
import org.springframework.mock.env.MockEnvironment;

class DerivedOwnerTests {

  private static final List<KeysetId> OWNED = List.of(new KeysetId("shop", "tokens"));

  private final MockEnvironment environment = new MockEnvironment();

  @ParameterizedTest
  @CsvSource({"staging, staging", "stage, stage", "'cloud,qa', qa", "'UAT,eu', UAT"})
  void refusesStagingWithoutAnOwner(String profiles, String staging) {
    environment.setActiveProfiles(profiles.split(","));

    assertThatThrownBy(
            () -> DerivedOwner.requireOwnKeysInStaging("vault", () -> OWNED, environment))
        .isInstanceOfSatisfying(
            LatchkeyException.class,
            ex ->
                assertThat(ex.action())
                    .containsSubsequence(
                        "application-%s.properties".formatted(staging),
                        "    latchkey.owner=shop\n",
                        "    latchkey.owner=shop-%s\n".formatted(staging)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"prod", "staging,prod", "production,qa", "quality"})
  void acceptsWhatMayBeProduction(String profiles) {
    environment.setActiveProfiles(profiles.split(","));

    accepts("vault", OWNED);
  }

  @Test
  void acceptsStagingThatSharesNoKeysByAccident() {
    environment.setActiveProfiles("staging");

    accepts("jdbc", OWNED);
    accepts("vault", List.of());
    environment.setProperty("latchkey.owner", "shop");
    accepts("vault", OWNED);
  }

  @Test
  void acceptsATest() {
    environment.setActiveProfiles("staging");
    environment.getPropertySources().addLast(new MapPropertySource(InMemory.TEST_SOURCE, Map.of()));

    accepts("vault", OWNED);
  }

  @Test
  void acceptsAnAction() {
    environment.setActiveProfiles("staging");
    ProcessPurpose.set(Purpose.ACTION, environment);

    accepts("vault", OWNED);
  }

  @Test
  void keepsAWorkerFromReplacingTheOwnerOfItsApplication() {
    environment.setActiveProfiles("prod", "worker");

    assertThatThrownBy(
            () -> new DerivedOwner("shop", environment).requireOnlyOwner("jobs", Optional.empty()))
        .isInstanceOfSatisfying(
            LatchkeyException.class,
            ex ->
                assertThat(ex.action())
                    .containsSubsequence(
                        "already has keysets",
                        "even if that name is still 'shop'",
                        "If this is a new application",
                        "    latchkey.owner=shop-prod\n"));
  }

  private void accepts(String store, List<KeysetId> owned) {
    assertThatNoException()
        .isThrownBy(() -> DerivedOwner.requireOwnKeysInStaging(store, () -> owned, environment));
  }
}
