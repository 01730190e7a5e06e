package dev.latchkey.fields.internal.rollout;

import java.util.List;

/** The procedures whose statements the command prints, with the headings of their steps. */
enum Procedure {
  ENCRYPT,
  DECRYPT,
  ADD_NEXT_COLUMN,
  REMOVE_NEXT_COLUMN;

  /** The headings, in the order of their numbers. The way back has only one. */
  List<String> headings() {
    return switch (this) {
      case ENCRYPT ->
          List.of(
              "1. Run these before you deploy with Plaintext.WRITE.",
              "2. Deploy with Plaintext.WRITE. Once no older instance runs, request reencrypt to"
                  + " fill the indexes.",
              "3. Run these after step 2 is complete, and before you deploy with Plaintext.ACCEPT.",
              "4. Deploy with Plaintext.ACCEPT. Once no older instance runs, request reencrypt to"
                  + " encrypt the rows.",
              "5. Deploy with Plaintext.REFUSE, which is the default: remove the mode.");
      case DECRYPT ->
          List.of(
              "Run these once all rows are decrypted, and before you deploy the version without"
                  + " Latchkey.");
      case ADD_NEXT_COLUMN ->
          List.of(
              "1. Run these before you deploy with nextColumn.",
              "2. Deploy with nextColumn. Once no older instance runs, request reencrypt for the"
                  + " keyset of the index.",
              "3. Run these after step 2 is complete. The index then rotates.");
      case REMOVE_NEXT_COLUMN ->
          List.of(
              "1. Run these while no rotation is in progress or due, and before you deploy"
                  + " without nextColumn.",
              "2. Deploy without nextColumn.",
              "3. Run these once no instance with nextColumn runs. Do not ship them with step 2.",
              "4. Let the keyset of the index forget the column, with the command that its status shows.");
    };
  }
}
