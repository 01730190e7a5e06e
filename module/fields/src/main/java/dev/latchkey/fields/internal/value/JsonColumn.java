package dev.latchkey.fields.internal.value;

import java.util.function.Function;

/**
 * The mapper with which a framework reads and writes the JSON of an attribute that is not
 * encrypted.
 *
 * @param isDeclared whether the mapping says that the column had JSON of this mapper. Otherwise, a
 *     converter may have written the column
 */
public record JsonColumn(
    Function<String, Object> reader, Function<Object, String> writer, boolean isDeclared) {}
