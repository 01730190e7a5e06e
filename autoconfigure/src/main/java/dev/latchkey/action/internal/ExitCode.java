package dev.latchkey.action.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.ValueTooLargeException;
import dev.latchkey.WriteConflictException;
import dev.latchkey.key.rotation.RotationRefusedException;

/** How an action has ended. The reference documents these numbers, and scripts rely on them. */
enum ExitCode {
  DONE(0),
  FAILED(1),
  INVALID(2),
  REFUSED(3),
  ATTENTION(4),
  UNAVAILABLE(5);

  private final int number;

  ExitCode(int number) {
    this.number = number;
  }

  int number() {
    return number;
  }

  static ExitCode of(LatchkeyException failure) {
    return switch (failure) {
      case RotationRefusedException _, WriteConflictException _, ValueTooLargeException _ ->
          REFUSED;
      case StoreUnavailableException _ -> UNAVAILABLE;
      default -> FAILED;
    };
  }
}
