package dev.latchkey.jjwt;

import dev.latchkey.key.live.internal.KeysetRegistry;

/** Creates {@link JjwtKeys} by the name of the keyset. */
final class JjwtBeans {

  private final KeysetRegistry keysets;

  JjwtBeans(KeysetRegistry keysets) {
    this.keysets = keysets;
  }

  JjwtKeys keys(String keyset) {
    return new JjwtKeys(keyset, keysets);
  }
}
