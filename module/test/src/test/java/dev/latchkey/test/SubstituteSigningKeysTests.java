package dev.latchkey.test;

import dev.latchkey.key.SigningAlgorithm;
import dev.latchkey.key.document.SigningKeys;
import dev.latchkey.memory.internal.MemoryKeyEncryptionKeys;
import java.util.stream.Stream;

class SubstituteSigningKeysTests extends SigningKeysContract {

  private final SigningKeys keys = new MemoryKeyEncryptionKeys().signingKeys().orElseThrow();

  @Override
  protected SigningKeys keys() {
    return keys;
  }

  @Override
  protected Stream<SigningAlgorithm> algorithms() {
    return super.algorithms().filter(algorithm -> algorithm.keySize() <= 2048);
  }
}
