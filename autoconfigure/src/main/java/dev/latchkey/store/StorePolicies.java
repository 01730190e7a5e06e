package dev.latchkey.store;

import dev.latchkey.key.KeysetAccess;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.SigningAlgorithm;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Renders the access policies that an application needs at its store, its KMS, and the source of
 * its secrets.
 *
 * @since 0.1
 */
@FunctionalInterface
public interface StorePolicies {

  /** A store without access policies. */
  StorePolicies NONE = access -> Map.of();

  /** Policy texts by role, such as {@code application} and {@code operator}. */
  Map<String, String> texts(Access access);

  /** These policies and those for something else that the application uses. */
  default StorePolicies and(StorePolicies other) {
    if (this == NONE) {
      return other;
    }
    return other == NONE
        ? this
        : access -> {
          Map<String, String> both = new LinkedHashMap<>(texts(access));
          other
              .texts(access)
              .forEach((role, text) -> both.merge(role, text, (one, two) -> one + "\n" + two));
          return both;
        };
  }

  /** The keysets and secrets that an application uses. */
  record Access(List<Keyset> keysets, List<Secret> secrets) {

    public Access {
      keysets = List.copyOf(keysets);
      secrets = List.copyOf(secrets);
    }

    /** The secrets whose references have a prefix, such as {@code vault}. */
    public List<Secret> secrets(String prefix) {
      return secrets.stream().filter(each -> each.prefix().equals(prefix)).toList();
    }
  }

  /**
   * A keyset that an application uses.
   *
   * @param publicKeys whether the keyset has a public half, which its owner publishes
   * @param createIfAbsent whether the application creates the keyset if it never existed
   * @param documents the kinds of further documents that the application stores next to it
   * @param signsInKms how its new keys sign in the KMS; null if they are local
   */
  record Keyset(
      KeysetId id,
      KeysetAccess access,
      boolean publicKeys,
      boolean createIfAbsent,
      List<String> documents,
      @Nullable SigningAlgorithm signsInKms) {

    public Keyset {
      documents = List.copyOf(documents);
    }

    public Keyset(KeysetId id, KeysetAccess access, boolean publicKeys, boolean createIfAbsent) {
      this(id, access, publicKeys, createIfAbsent, List.of(), null);
    }
  }

  /**
   * A secret that an application reads.
   *
   * @param prefix the prefix of its reference, such as {@code vault}
   * @param path the path of its reference, such as {@code secret/orders-db}
   * @param rotates whether the application follows changes while it runs
   * @param generated whether the application writes the secret if it does not exist
   */
  record Secret(String prefix, String path, boolean rotates, boolean generated) {}
}
