package dev.latchkey.autoconfigure.internal;

/**
 * A bean of this type lets the creation of keysets wait until startup ends, or until they are used.
 * Its module first checks that no stored data needs keys of another store.
 */
public final class ChecksAbsentKeysets {}
