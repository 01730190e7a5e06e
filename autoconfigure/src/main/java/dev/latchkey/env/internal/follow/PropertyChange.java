package dev.latchkey.env.internal.follow;

import dev.latchkey.secret.SecretReference;
import java.util.Set;

/**
 * The difference between two versions of followed paths. Holds no value.
 *
 * @param references those that have another text, or none
 * @param keys the properties that have other values, and the references that only annotations or
 *     code use
 * @param added the imported properties that are new
 * @param removed the imported properties that are gone
 */
public record PropertyChange(
    Set<SecretReference> references, Set<String> keys, Set<String> added, Set<String> removed) {}
