package dev.latchkey.fields.internal.schema;

/** The steps of a rollout that consist of statements, with their numbers in the guide. */
public enum Step {

  /** Due before any instance runs with Latchkey. The version without Latchkey keeps working. */
  PREPARE(1),

  /** Due before any instance encrypts, and not before all instances write the blind indexes. */
  CONSTRAIN(3);

  private final int number;

  Step(int number) {
    this.number = number;
  }

  public int number() {
    return number;
  }
}
