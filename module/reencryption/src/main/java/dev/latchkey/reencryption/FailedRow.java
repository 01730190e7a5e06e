package dev.latchkey.reencryption;

import dev.latchkey.internal.Printable;
import java.util.Objects;

/**
 * A row that a run has left unchanged.
 *
 * @param place its column and tenant, and its ID if that can be stored
 * @param id its ID for messages
 * @param reason never contains the value
 */
record FailedRow(Position place, String id, String reason) {

  FailedRow {
    Objects.requireNonNull(place);
    id = Printable.name(id); // a stored ID may contain any character
    Objects.requireNonNull(reason);
  }
}
