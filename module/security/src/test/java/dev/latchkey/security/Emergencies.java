package dev.latchkey.security;

import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jwt.SignedJWT;
import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.rotation.KeyAction;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;

/**
 * The emergencies that each KMS must get through while it creates no key.
 *
 * @param refuseNewKeys makes the KMS fail with the reason, until the repair
 * @param repair also lets enough time pass for a promotion
 */
record Emergencies(
    List<Issuer> instances,
    TokenOracle oracle,
    Runnable refuseNewKeys,
    String reason,
    Runnable repair) {

  void compromiseTheActiveKey() throws Exception {
    long active = first().active();
    long next = first().spare();
    String kid = SignedJWT.parse(first().sign()).getHeader().getKeyID();
    assertThat(first().jwkSet().getKeyByKeyId(kid)).isNotNull();
    refuseNewKeys.run();

    Optional<String> note = first().owner.perform(KeyAction.COMPROMISE, active, true, "alice");

    oracle.revoke(active);
    assertThat(note.orElseThrow()).contains(reason);
    assertThat(first().key(active).state()).isEqualTo(KeyState.COMPROMISED);
    assertThat(first().jwkSet().getKeyByKeyId(kid)).isNull();
    assertSignsWithoutASpare(next);
    recover();
  }

  void compromiseAllKeys(boolean force) throws Exception {
    long active = first().active();
    List<KeyMetadata> keys = first().status().metadata().keys();
    refuseNewKeys.run();

    Optional<String> note = first().owner.perform(KeyAction.COMPROMISE, null, force, "alice");

    keys.forEach(key -> oracle.revoke(key.id()));
    assertThat(note.orElseThrow()).contains(reason);
    assertSignsWithoutASpare(active);
    for (Issuer each : instances) {
      assertThat(each.status().metadata().keys()).allMatch(KeyMetadata::compromised);
      assertThat(each.jwkSet().getKeys()).hasSize(1);
      assertThat(each.owner.problems())
          .map(it -> it.kind().name())
          .contains("compromised-key-active");
    }
    recover();
    assertThat(keys).map(KeyMetadata::id).doesNotContain(first().active());
  }

  void loseTheActiveKey(LongConsumer lose) throws Exception {
    long next = first().spare();
    refuseNewKeys.run();
    lose.accept(first().active());

    assertSignsWithoutASpare(next);
    recover();
  }

  private void assertSignsWithoutASpare(long active) throws Exception {
    instances.forEach(each -> each.owner.refresh());
    for (Issuer each : instances) {
      assertThat(each.active()).isEqualTo(active);
      assertThat(each.status().metadata().spare()).isEmpty();
      assertThat(each.attention().toString()).contains(reason);
    }
    assertThat(oracle.check(instances)).isEqualTo(instances.size());
  }

  private void recover() throws Exception {
    for (int round = 0; round < 3; round++) {
      repair.run();
      instances.forEach(each -> each.owner.refresh());
    }
    for (Issuer each : instances) {
      assertThat(each.status().metadata().spare()).isPresent();
      assertThat(each.owner.problems()).map(it -> it.kind().name()).isSubsetOf("old-documents");
    }
    assertThat(oracle.check(instances)).isEqualTo(instances.size());
  }

  private Issuer first() {
    return instances.get(0);
  }
}
