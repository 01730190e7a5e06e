package dev.latchkey.command.internal;

/** Turns a text into the name of a path, a field or a policy in the store. */
public final class StoreName {

  private StoreName() {}

  public static String of(String text) {
    return text.replaceAll("[^A-Za-z0-9._-]+", "-")
        .replaceAll("\\.{2,}", ".")
        .replaceAll("^[-.]+|[-.]+$", "");
  }
}
