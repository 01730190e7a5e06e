package dev.latchkey.internal;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.exc.MismatchedInputException;

/** Completes Jackson's checks of a stored document. */
public final class JsonDocuments {

  private JsonDocuments() {}

  /**
   * Refuses the document {@code null}, which Jackson reads as a value of any type.
   *
   * @throws tools.jackson.core.JacksonException as for any other document of the wrong shape
   */
  public static <T> T required(@Nullable T document) {
    if (document == null) {
      throw MismatchedInputException.from((JsonParser) null, Object.class, "The document is null");
    }
    return document;
  }
}
