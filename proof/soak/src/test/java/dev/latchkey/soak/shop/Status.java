package dev.latchkey.soak.shop;

import java.util.List;

/**
 * What an instance reports of itself.
 *
 * @param problems empty if it follows everything, and reaches the database
 * @param rotations keys that became active after the first, in all keysets together
 * @param endedKeys keys that are disabled
 * @param users database users that this process has replaced
 * @param certificates certificates that this process has replaced
 */
public record Status(
    List<String> problems, long rotations, long endedKeys, long users, long certificates) {}
