package dev.latchkey.fields.internal.rollout;

/** The steps of the manual's rollout, in order. */
enum Stage {
  PREPARE("1. Run these before you deploy with Plaintext.WRITE."),
  WRITE("2. Deploy with Plaintext.WRITE."),
  CONSTRAIN("3. Run these after step 2 is complete, and before you deploy with Plaintext.ACCEPT."),
  ENCRYPT("4. Deploy with Plaintext.ACCEPT, once no instance without Latchkey runs."),
  REFUSE("5. Deploy with Plaintext.REFUSE, which is the default: remove the mode."),
  CLEAN_UP(
      "6. Run these once all rows are encrypted, to remove the plaintext from the files of the tables. Logs and backups keep it until they expire.");

  private final String heading;

  Stage(String heading) {
    this.heading = heading;
  }

  String heading() {
    return heading;
  }

  boolean isAfter(Stage other) {
    return compareTo(other) > 0;
  }
}
