package dev.latchkey.key.rotation.internal.data;

import static dev.latchkey.key.KeyState.ACTIVE;
import static dev.latchkey.key.KeyState.RETIRED;
import static dev.latchkey.key.rotation.internal.data.TestData.key;
import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.internal.Purpose;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.key.PrimitiveFamily;
import dev.latchkey.key.document.internal.ReferenceNames.Kind;
import dev.latchkey.key.rotation.internal.plan.Staging;
import dev.latchkey.key.rotation.internal.plan.Step.Block;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** When a unique index prevents a rotation, or accepts duplicates after a restore. */
class UniquenessTests {

  private final TestData orders = new TestData(PrimitiveFamily.PRF);
  private final KeysetData data = orders.data;

  @Test
  void refusesARotationWhenAUniqueIndexHasNoNextColumn() {
    orders.column("emails").unique = true;
    orders.start();

    assertThat(orders.mayRotate().isYes()).isFalse();
    Block block = data.obstacleToRotating().orElseThrow();
    assertThat(block.reason()).contains("emails have a unique index", "unless it has a nextColumn");
    assertThat(block.fix()).contains("To rotate without a pause");
    assertThat(data.rotatesInSteps()).isFalse();
    assertThat(problems()).isEmpty();
  }

  @Test
  void advisesNoNextColumnWhenTheColumnIsNotABlindIndex() {
    TestData deterministic = new TestData(PrimitiveFamily.DETERMINISTIC_AEAD);
    deterministic.registerElsewhere("emails", Kind.UNIQUE);
    deterministic.start();

    Block block = deterministic.data.obstacleToRotating().orElseThrow();
    assertThat(block.reason() + block.fix())
        .contains("emails have a unique index")
        .doesNotContain("nextColumn", "takes the steps");
    assertThat(deterministic.data.steps().staging(deterministic.data.metadata()))
        .isEqualTo(Staging.NONE);
  }

  @Test
  void rotatesInStepsOnlyWhenEveryUniqueIndexHasANextColumn() {
    TestData.Column emails = orders.column("emails");
    emails.unique = true;
    emails.pair = new TestData.Pair();
    TestData.Column phones = orders.column("phones");
    orders.start();
    assertThat(orders.mayRotate().isYes()).isTrue();
    assertThat(data.rejectsDuplicates()).isTrue();
    assertThat(data.pairs()).containsExactly(emails.pair);

    phones.unique = true;

    assertThat(orders.mayRotate().isYes()).isFalse();
    assertThat(data.rejectsDuplicates()).isFalse();
    assertThat(data.steps().attention(data.metadata(), false).orElseThrow().text())
        .contains("phones have a unique index");
  }

  @Test
  void refusesARotationWhenAnotherInstanceHasAUniqueIndex() {
    orders.registerElsewhere("files", Kind.COUNTED);
    orders.start();
    assertThat(data.mayBeUnique()).isFalse();

    orders.registerElsewhere("emails", Kind.UNIQUE);

    assertThat(orders.mayRotate().objection().orElseThrow().fix())
        .contains("Only an instance with that data takes the steps");
    assertThat(data.mayBeUnique()).isTrue();
  }

  @Test
  void waitsForOlderOutputsOnlyWhenOutputsChangeWithTheKey() {
    TestData random = new TestData(PrimitiveFamily.AEAD);
    random.column("notes").unique = true;
    orders.column("emails");

    assertThat(data.olderOutputsUntil(data.settlingTime()))
        .contains(TestData.START.plusSeconds(300));
    assertThat(data.mayBeUnique()).isTrue();
    assertThat(random.data.olderOutputsUntil(Duration.ZERO)).isEmpty();
    assertThat(random.data.mayBeUnique()).isFalse();
  }

  @Test
  void reportsALostRotationWhenTheSpareHasIndexedRowsOfAUniqueColumn() {
    TestData.Column emails = orders.column("emails");
    emails.rows.put(3L, 4L);
    orders.start();
    assertThat(orders.mayRotate().isYes()).isTrue();
    assertThat(problems()).isEmpty();

    emails.unique = true;

    assertThat(orders.mayRotate().isYes()).isFalse();
    assertThat(problems())
        .singleElement()
        .asString()
        .contains("emails were written with key 3", "rotate again");
  }

  @Test
  void reportsRowsOfARetiredKeyOnlyWhenACompleteRunHasNotReportedThem() {
    TestData.Column emails = orders.column("emails");
    emails.unique = true;
    emails.rows.putAll(Map.of(1L, 4L, 2L, 9L));
    data.reencryptWith(orders.job);
    orders.start();
    assertThat(orders.mayRotate().isYes()).isFalse();
    assertThat(problems()).isEmpty();
    orders.job.report(true, 0);
    assertThat(problems()).hasSize(1);

    orders.hold(1, key(2, ACTIVE), key(1, RETIRED));

    assertThat(problems())
        .singleElement()
        .asString()
        .contains("key 1 after the last re-encryption");
    orders.job.report(true, 1);
    assertThat(problems()).hasSize(1);
    orders.job.report(true, 4);
    assertThat(problems()).isEmpty();
    orders.job.report(false, 0);
    assertThat(problems()).isEmpty();
  }

  @Test
  void reportsAnOlderKeyInAColumnThatIsOnlyCountedOnRequest() {
    TestData.Column emails = new TestData.Column("emails");
    emails.rows.put(1L, 4L);
    data.add(ReferenceSource.of(emails).withUniqueness(() -> true));
    data.reencryptWith(orders.job);
    orders.job.report(true, 0);
    orders.start();
    assertThat(orders.mayRotate().isYes()).isFalse();

    data.countAll();
    assertThat(problems()).singleElement().asString().contains("accepts duplicates");

    data.reencrypted();
    assertThat(problems()).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void letsOnlyAnInstanceStartARunAfterACount(Purpose purpose) {
    TestData process = new TestData(PrimitiveFamily.PRF, purpose);
    process.column("emails").rows.putAll(Map.of(1L, 4L, 2L, 9L, 3L, 1L));
    process.job.automatic = true;
    process.data.reencryptWith(process.job);

    process.data.countAll();

    assertThat(process.data.olderRows()).isEqualTo(purpose == Purpose.SERVICE ? 4 : 0);
    assertThat(process.job.calls).hasSize(purpose == Purpose.SERVICE ? 1 : 0);
  }

  private List<String> problems() {
    return data.attention().stream().map(Problem::text).toList();
  }
}
