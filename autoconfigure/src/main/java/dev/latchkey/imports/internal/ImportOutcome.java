package dev.latchkey.imports.internal;

import dev.latchkey.internal.problem.Problem;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * How a keyset compares with the source of its import.
 *
 * @param missing the IDs of the source's keys that it does not hold, not even as destroyed ones
 * @param ignoredSetting a warning, if a setting has changed since the import
 * @param doubts a warning for each guess that reading the source took
 */
public record ImportOutcome(
    Set<Long> missing, Optional<Problem> ignoredSetting, List<Problem> doubts) {}
