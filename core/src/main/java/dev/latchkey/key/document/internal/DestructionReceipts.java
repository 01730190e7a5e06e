package dev.latchkey.key.document.internal;

import dev.latchkey.key.KeyDestruction;
import dev.latchkey.key.KeyDestruction.Receipt;
import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.key.internal.KeyLife;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What is known of destroyed keys: the newest 100 of each keyset, with their receipts. Stored in
 * plaintext, in a document next to that of the keyset: anyone who changes it can change what is
 * shown, but not whether a key is destroyed.
 */
public final class DestructionReceipts {

  /** How many receipts a keyset keeps. */
  public static final int KEPT = 100;

  private final SharedDocument<Content> receipts;

  public DestructionReceipts(KeysetStore receipts) {
    this.receipts = new SharedDocument<>(receipts, Content.class, "a list of receipts");
  }

  public static DestructionReceipts nextTo(KeysetStore keysets) {
    return new DestructionReceipts(new CompanionDocuments(keysets, "receipts"));
  }

  /** The destroyed keys, from the oldest to the newest. */
  public List<KeyMetadata> load(KeysetId keyset) {
    return receipts.load(keyset).map(Content::complete).orElse(List.of());
  }

  /**
   * Adds destroyed keys.
   *
   * @param createIfAbsent whether to create a missing document
   * @return the destroyed keys that are known; empty if there is no document and it may not be
   *     created
   * @throws dev.latchkey.LatchkeyException if they cannot be read or written
   */
  public Optional<List<KeyMetadata>> add(
      KeysetId keyset, List<KeyMetadata> erased, boolean createIfAbsent) {
    Optional<Content> none =
        createIfAbsent ? Optional.of(new Content(1, List.of(), List.of())) : Optional.empty();
    return receipts.change(keyset, none, before -> before.and(erased)).map(Content::complete);
  }

  /**
   * The content of the document.
   *
   * @param beyondReach where copies may remain, as of the newest receipt. It is nearly the same for
   *     all, and written once
   */
  private record Content(int format, List<String> beyondReach, List<KeyMetadata> keys) {

    private Content {
      if (format != 1) {
        throw new IllegalArgumentException("unknown format");
      }
      beyondReach = List.copyOf(beyondReach);
      keys = List.copyOf(keys);
    }

    private Content and(List<KeyMetadata> erased) {
      Map<Long, KeyMetadata> all = new LinkedHashMap<>();
      keys.forEach(key -> all.put(key.id(), key));
      List<String> newest = beyondReach;
      for (KeyMetadata key : erased) {
        KeyDestruction destruction = key.destruction();
        if (destruction != null && destruction.receipt() != null) { // it may be imported
          newest = destruction.receipt().beyondReach();
          all.put(key.id(), with(List.of(), key));
        }
      }
      List<KeyMetadata> kept = List.copyOf(all.values());
      return new Content(
          format, newest, kept.subList(Math.max(0, kept.size() - KEPT), kept.size()));
    }

    private List<KeyMetadata> complete() {
      return keys.stream().map(key -> with(beyondReach, key)).toList();
    }

    private static KeyMetadata with(List<String> beyondReach, KeyMetadata key) {
      KeyDestruction destruction = key.destruction();
      if (destruction == null || destruction.receipt() == null) {
        return key;
      }
      Receipt receipt = destruction.receipt();
      return KeyLife.withDestruction(
          key,
          new KeyDestruction(
              destruction.by(),
              null,
              new Receipt(receipt.verifiedAt(), receipt.evidence(), beyondReach)));
    }
  }
}
