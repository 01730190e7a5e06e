package dev.latchkey.proof.advice.schema;

/**
 * A text attribute that is to be encrypted.
 *
 * @param length the characters that its column holds
 * @param declaresLength whether the mapping has that length too
 */
public record Attribute(
    String name,
    String column,
    int length,
    boolean declaresLength,
    boolean isRequired,
    boolean isIndexed) {}
