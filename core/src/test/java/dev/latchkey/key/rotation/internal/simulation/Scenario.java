package dev.latchkey.key.rotation.internal.simulation;

import dev.latchkey.key.KeysetId;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.PrimitiveFamily;
import dev.latchkey.key.rotation.RotationPolicy;
import dev.latchkey.key.rotation.internal.KeysetDefinition;
import dev.latchkey.key.rotation.internal.PropagationRule;
import dev.latchkey.test.internal.TestKeysets;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The constant settings of one simulation, which follow from its seed.
 *
 * @param rule F, E, S and B, which no instance or node exceeds
 * @param family family of the keyset's keys
 * @param decryptFor how long retired keys decrypt; null for indefinitely
 * @param destroyAfter how long they are then scheduled for destruction; null if only disabled
 * @param maxOperations usage limit of a key; null for no limit
 * @param changes how instances find out whether the keyset changed
 * @param database whether the store is a database: its replicas prove nothing and accept no writes
 */
record Scenario(
    long seed,
    int instances,
    Duration length,
    DisabledRule broken,
    PropagationRule rule,
    PrimitiveFamily family,
    @Nullable Duration decryptFor,
    @Nullable Duration destroyAfter,
    @Nullable Long maxOperations,
    Changes changes,
    boolean database) {

  /** How instances find out whether the keyset changed. */
  enum Changes {
    /** By reading it. */
    UNKNOWN,
    /** By a list of all versions, as in a database or in OpenBao. */
    LISTED,
    /** By a change mark, as in HashiCorp Vault. */
    MARKED;

    private static Changes in(long seed, DisabledRule broken) {
      return switch (broken) {
        case NONE -> seed % 2 == 1 || seed % 4 == 0 ? LISTED : MARKED;
        case CHANGE_MARKS, READS_AT_INTERVALS -> MARKED;
        default -> UNKNOWN;
      };
    }
  }

  static final KeysetId ORDERS = new KeysetId("shop", "orders");

  /** How often an instance uses its key, on average. */
  static final long USES_A_DAY = 2;

  /** The number of days after which a key reaches its usage limit. */
  private static final long DAYS_OF_USES = 60;

  private static final List<KeysetTemplate> AEAD =
      templates("AES256_GCM", "AES128_GCM", "CHACHA20_POLY1305", "XCHACHA20_POLY1305");
  private static final List<KeysetTemplate> MAC =
      templates("HMAC_SHA256_128BITTAG", "HMAC_SHA512_256BITTAG");
  private static final List<KeysetTemplate> SIGNATURE = templates("ED25519");

  static Scenario draw(long seed, int instances, Duration length, DisabledRule broken) {
    SeededRandom random = new SeededRandom(~seed);
    PropagationRule rule =
        new PropagationRule(
            random.pick(hours(1), hours(6), hours(12), hours(36)),
            random.pick(Duration.ZERO, minutes(1), minutes(10)),
            random.pick(Duration.ZERO, minutes(1), minutes(10)),
            random.pick(Duration.ZERO, hours(12), hours(48), hours(120)));
    PrimitiveFamily family =
        switch (random.below(20)) {
          case 0 -> PrimitiveFamily.SIGNATURE;
          case 1, 2, 3 -> PrimitiveFamily.MAC;
          default -> PrimitiveFamily.AEAD;
        };
    return new Scenario(
        seed,
        instances,
        length,
        broken,
        rule,
        family,
        random.occurs(0.25) ? Duration.ofDays(100) : null,
        random.occurs(0.5) ? Duration.ofDays(7) : null,
        random.occurs(0.25) ? DAYS_OF_USES * USES_A_DAY * instances : null,
        Changes.in(seed, broken),
        broken == DisabledRule.NONE && seed % 2 == 1);
  }

  /** Creates a random valid configuration. */
  KeysetDefinition configuration(SeededRandom random) {
    Duration least = rule.least();
    Duration propagation = random.pick(least, least, least.plus(hours(5)), least.multipliedBy(2));
    Duration period = Duration.ofDays(15 + random.below(40));
    if (period.compareTo(propagation) < 0 || random.occurs(0.2)) {
      period = longest(propagation, Duration.ofDays(10));
    }
    if (maxOperations != null) {
      period = Duration.ofDays(300); // the usage limit is reached long before
    }
    KeysetTemplate template =
        random.pick(
            switch (family) {
              case SIGNATURE -> SIGNATURE;
              case MAC -> MAC;
              default -> AEAD;
            });
    rule.check("orders", propagation);
    if (broken.promotesTooEarly()) {
      propagation = broken.least(rule);
    }
    return TestKeysets.own(
        ORDERS,
        template,
        RotationPolicy.of(
                "rotation.",
                period,
                propagation,
                broken == DisabledRule.EMERGENCY_PROPAGATION
                    ? Duration.ZERO
                    : emergencyPropagation(),
                RotationPolicy.rejectsCompromised(template))
            .withEnd("rotation.", decryptFor, decryptFor == null ? null : destroyAfter)
            .withMaxOperations(maxOperations),
        true,
        rule.maxStaleness());
  }

  /** Twice the polling interval plus E. */
  Duration emergencyPropagation() {
    return rule.drain().plus(minutes(2));
  }

  /** Deviation of a node's clock: two nodes differ by S at most. */
  Duration nodeSkew(SeededRandom random) {
    return random.within(rule.clockSkew().dividedBy(2));
  }

  /** Mostly minutes, sometimes hours, occasionally longer than F. */
  Duration shortOrLong(SeededRandom random) {
    return switch (random.below(8)) {
      case 0, 1 -> random.upTo(rule.maxStaleness());
      case 2 -> random.upTo(rule.maxStaleness().multipliedBy(3));
      default -> random.upTo(minutes(10));
    };
  }

  /** The command that runs this simulation again. */
  String command() {
    return "mvn -pl core test -Dtest=SimulationTests#neverLacksAKey -Dlatchkey.simulation.seed=%d"
            .formatted(seed)
        + " -Dlatchkey.simulation.instances=%d -Dlatchkey.simulation.days=%d"
            .formatted(instances, length.toDays());
  }

  static Duration longest(Duration one, Duration other) {
    return one.compareTo(other) >= 0 ? one : other;
  }

  private static List<KeysetTemplate> templates(String... names) {
    return List.of(names).stream().map(KeysetTemplate::of).toList();
  }

  private static Duration hours(int hours) {
    return Duration.ofHours(hours);
  }

  private static Duration minutes(int minutes) {
    return Duration.ofMinutes(minutes);
  }
}
