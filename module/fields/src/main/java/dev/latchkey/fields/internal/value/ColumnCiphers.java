package dev.latchkey.fields.internal.value;

import dev.latchkey.annotation.internal.MissingKeyset;
import dev.latchkey.fields.annotation.Plaintext;
import dev.latchkey.fields.internal.codec.FieldCodec;
import dev.latchkey.key.PrimitiveFamily;
import dev.latchkey.key.live.internal.KeysetRegistry;
import java.lang.reflect.Type;
import java.time.Clock;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Creates the ciphers of an application's columns. */
public record ColumnCiphers(
    KeysetRegistry keysets,
    PlaintextPolicy plaintext,
    FieldCipherUses uses,
    InexactValues inexact,
    FailedReads failedReads,
    Map<String, Long> rooms) {

  public ColumnCiphers(KeysetRegistry keysets, PlaintextPolicy plaintext, FieldCipherUses uses) {
    this(
        keysets,
        plaintext,
        uses,
        new InexactValues(),
        new FailedReads(Clock.systemUTC()),
        new ConcurrentHashMap<>());
  }

  /**
   * Creates the ciphers for a tool. They accept plaintext only for columns that ask for it, without
   * a warning.
   */
  public static ColumnCiphers of(KeysetRegistry keysets) {
    return new ColumnCiphers(
        keysets, PlaintextPolicy.ofTool(Map.of()), new FieldCipherUses(keyset -> {}));
  }

  /**
   * The keys of a keyset.
   *
   * @throws dev.latchkey.LatchkeyException if the keyset cannot encrypt columns
   */
  public ColumnKeys keys(String keyset) {
    MissingKeyset.check(keyset, PrimitiveFamily.AEAD, keysets.names());
    return new ColumnKeys(keysets, keyset, failedReads);
  }

  /**
   * The cipher of a column.
   *
   * @param name the table and column, for messages
   * @param contexts the one that is written, followed by earlier ones that are only read
   * @param declared the mode of the column, unless a property sets it
   */
  public <T> ValueCipher<T> cipher(
      String name, Type type, List<Context> contexts, Conventions conventions, Plaintext declared) {
    FieldCodec<T> codec = FieldCodec.of(type);
    if (codec.storesIgnored()) {
      inexact.reportIgnored(name, type);
    }
    PlaintextReader<T> reader = new PlaintextReader<>(codec, conventions);
    return with(
        new ValueCipher<>(
            name,
            codec,
            new Padding(
                codec.longestConstant(),
                name.toLowerCase(Locale.ROOT),
                rooms,
                () -> Long.MAX_VALUE),
            contexts,
            reader,
            /* plaintextReads= */ null,
            /* writesPlaintext= */ false,
            /* isUse= */ true,
            inexact,
            /* former= */ null),
        declared);
  }

  /** Returns the column's cipher in another mode, unless a property sets the mode. */
  public <T> ValueCipher<T> with(ValueCipher<T> cipher, Plaintext declared) {
    Plaintext mode = plaintext.mode(cipher.name(), declared);
    return cipher.with(plaintext.reads(cipher.name(), mode), mode == Plaintext.WRITE);
  }
}
