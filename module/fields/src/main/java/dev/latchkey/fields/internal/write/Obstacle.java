package dev.latchkey.fields.internal.write;

/**
 * Something of the database that destroys or rejects the ciphertexts of a column, whatever its
 * type.
 *
 * @param what such as {@code a foreign key that refers to it}
 * @param drop the statement that removes it
 */
record Obstacle(String what, String drop) {}
