package dev.latchkey.proof.model;

/**
 * One element of a sequence. It does not depend on what earlier steps have led to.
 *
 * @param instance 0 or 1
 * @param choice selects among the rows, keys, backups or durations that there are; 0 is the newest
 *     key or backup, and the longest duration
 */
record Step(Operation operation, int instance, String keyset, int choice, boolean force) {}
