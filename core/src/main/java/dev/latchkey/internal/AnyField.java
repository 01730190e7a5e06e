package dev.latchkey.internal;

/**
 * Gives an invented secret a text for every field, since only the application's code knows which
 * fields it reads. The secret holds it under the empty name.
 */
public record AnyField(String text) {}
