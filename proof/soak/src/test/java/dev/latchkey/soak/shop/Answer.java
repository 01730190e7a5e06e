package dev.latchkey.soak.shop;

/**
 * One line of the application's output.
 *
 * @param id that of the request
 * @param text the result, or why it failed
 * @param stale whether Latchkey reported one of the request's keysets as stale
 */
public record Answer(long id, boolean failed, String text, boolean stale) {}
