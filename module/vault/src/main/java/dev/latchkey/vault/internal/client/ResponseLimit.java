package dev.latchkey.vault.internal.client;

import java.time.Duration;

/**
 * How large each kind of response may be, so that an endless one does not use up the memory, and
 * how long it may take.
 */
public enum ResponseLimit {

  /** Logins, mounts, the outcome of a write, and whatever else holds no stored data. */
  STATUS(
      1,
      "logins and status responses",
      "Vault does not send such a large response to this kind of request."),

  /** Eight times what Vault's integrated storage accepts by default. */
  SECRET(8, "secrets", "If the secret is that large, split it into several paths."),

  /**
   * A document, or its keys as Transit returns them: twice the highest {@code
   * latchkey.store.max-document-size}. The configured size does not count, because the document may
   * have been written with another: before it was lowered, or by the keyset's owner.
   */
  DOCUMENT(
      8,
      "keyset documents",
      "Latchkey writes no document that large: if something else did, restore the document."),

  /** Grows with the number of paths and of their versions, by about 120 bytes for each version. */
  METADATA(
      16,
      "lists and metadata",
      "If the path has that many entries or versions, delete unused entries, lower max_versions of"
          + " the KV engine, or trim the Transit key."),

  /**
   * A Transit key with a new RSA version. Finding its primes takes seconds, with a long tail, so
   * the limit is Vault's default {@code max_request_duration}.
   */
  NEW_RSA_KEY(METADATA, Duration.ofSeconds(90)),

  /**
   * A Transit key with large RSA versions, which is locked while another instance adds a version.
   */
  RSA_KEY(METADATA, Duration.ofSeconds(30));

  private static final int MEGABYTE = 1024 * 1024;

  private final int megabytes;
  private final String kind;
  private final String fix;
  private final Duration minTimeout;

  ResponseLimit(int megabytes, String kind, String fix) {
    this.megabytes = megabytes;
    this.kind = kind;
    this.fix = fix;
    this.minTimeout = Duration.ZERO;
  }

  ResponseLimit(ResponseLimit size, Duration minTimeout) {
    this.megabytes = size.megabytes;
    this.kind = size.kind;
    this.fix = size.fix;
    this.minTimeout = minTimeout;
  }

  /** How long the response may take, given the timeout for ordinary requests. */
  Duration timeout(Duration configured) {
    return configured.compareTo(minTimeout) < 0 ? minTimeout : configured;
  }

  public int bytes() {
    return megabytes * MEGABYTE;
  }

  /** What to do if the response is Vault's own. */
  String fix() {
    return fix;
  }

  /** Such as {@code 8 MB, the limit for secrets}. */
  String description() {
    return "%s MB, the limit for %s".formatted(megabytes, kind);
  }
}
