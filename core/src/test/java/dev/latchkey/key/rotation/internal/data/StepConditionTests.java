package dev.latchkey.key.rotation.internal.data;

import static dev.latchkey.key.KeyState.ACTIVE;
import static dev.latchkey.key.rotation.internal.data.TestData.key;
import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.key.PrimitiveFamily;
import dev.latchkey.key.document.internal.ReferenceNames.Kind;
import dev.latchkey.key.rotation.internal.column.IndexKeys;
import dev.latchkey.key.rotation.internal.column.RowCheck;
import dev.latchkey.key.rotation.internal.plan.Staging;
import dev.latchkey.key.rotation.internal.plan.Step.Block;
import org.junit.jupiter.api.Test;

/** What a step of a unique index with a next column waits for. */
class StepConditionTests {

  private final TestData orders = new TestData(PrimitiveFamily.PRF);
  private final KeysetData data = orders.data;
  private final StepCondition steps = data.steps();
  private final TestData.Pair pair = new TestData.Pair();

  @Test
  void addsNoSpareWhenThisInstanceMayLackAnIndex() {
    assertThat(staging()).isEqualTo(Staging.NONE);
    orders.hold(0, key(2, ACTIVE));
    assertThat(staging().objection()).isNotNull();
    orders.registerElsewhere("files", Kind.COUNTED);
    orders.start();
    assertThat(staging()).isEqualTo(Staging.NONE);

    orders.registerElsewhere("emails", Kind.REENCRYPTED);
    data.readData();

    assertThat(staging().objection())
        .extracting(Block::reason)
        .asString()
        .contains("cannot count emails");
  }

  @Test
  void allowsAStepOnlyWhenTheRowsHavePassedTheCheck() {
    start();
    assertThat(staging()).isEqualTo(Staging.waitingFor(RowCheck.NOT_BEGUN.objection()));

    orders.job.check = RowCheck.passed(TestData.START);

    assertThat(staging()).isEqualTo(Staging.waitingFor(null).since(TestData.START));
  }

  @Test
  void requiresOneCheckWhenTheWaitIsOver() {
    start();

    prepare(data.ask().waiting());
    prepare(data.ask().waiting());

    assertThat(orders.job.required)
        .isEqualTo(new RowCheck.Due(new IndexKeys(2, 3, 0), TestData.START));
    assertThat(pair.queries).isEqualTo(1);
    steps.rest();
    assertThat(orders.job.required).isNull();
  }

  @Test
  void withdrawsTheCheckWhenATableObjects() {
    start();
    prepare(data.ask().waiting());
    pair.obstacle = new Block("the constraint is missing", "Add it.");
    assertThat(orders.mayRotate().isYes()).isFalse();
    prepare(data.ask().postponing());
    assertThat(orders.job.required).isNotNull();

    prepare(data.ask().waiting());

    assertThat(orders.job.required).isNull();
    assertThat(staging().objection()).isEqualTo(pair.obstacle);
    assertThat(data.rejectsDuplicates()).isFalse();
  }

  @Test
  void holdsBackAStepWhenATableCannotBeChecked() {
    start();
    pair.failure = new IllegalStateException("alice@example.com");

    assertThat(orders.mayRotate().isYes()).isFalse();
    assertThat(steps.attention(data.metadata(), true).orElseThrow().text())
        .contains("index of emails cannot be checked")
        .doesNotContain("alice");
  }

  @Test
  void reportsACheckOnlyWhenItFailedAndAStepIsDue() {
    start();
    assertThat(steps.attention(data.metadata(), true)).isEmpty();

    orders.job.check = RowCheck.failed(TestData.START, "2 rows are wrong", "Repair them.");

    assertThat(steps.attention(data.metadata(), false)).isEmpty();
    assertThat(steps.attention(data.metadata(), true).orElseThrow().text())
        .contains("2 rows are wrong", "Repair them.");
  }

  @Test
  void continuesImmediatelyOnlyWhenAnIndexHasANextColumn() {
    steps.refreshWith(() -> orders.job.calls.add("refresh"));
    data.reencryptWith(orders.job);
    data.proceed();
    assertThat(orders.job.calls).isEmpty();

    start();
    data.proceed();

    assertThat(orders.job.calls).containsExactly("wake", "refresh");
  }

  private void start() {
    TestData.Column emails = orders.column("emails");
    emails.unique = true;
    emails.pair = pair;
    data.reencryptWith(orders.job);
    orders.start();
  }

  private Staging staging() {
    return steps.staging(data.metadata());
  }

  private void prepare(Inquiry inquiry) {
    steps.prepare(data.metadata(), Staging.waitingFor(null).since(TestData.START), inquiry);
  }
}
