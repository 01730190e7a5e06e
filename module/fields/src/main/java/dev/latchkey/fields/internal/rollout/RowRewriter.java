package dev.latchkey.fields.internal.rollout;

import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.fields.annotation.Plaintext;
import dev.latchkey.fields.internal.mapping.AttributeColumn;
import dev.latchkey.fields.internal.mapping.AttributeDescription;
import dev.latchkey.fields.internal.mapping.AttributeDescription.Row;
import dev.latchkey.fields.internal.mapping.DeclaredEncryption;
import dev.latchkey.fields.internal.rows.KeylessCounter;
import dev.latchkey.fields.internal.value.ColumnCiphers;
import dev.latchkey.fields.internal.value.Conventions;
import dev.latchkey.fields.internal.watch.StartupChecks;
import dev.latchkey.reencryption.Progress;
import dev.latchkey.reencryption.Reencryption;
import dev.latchkey.reencryption.Reencryption.KeyCounts;
import dev.latchkey.reencryption.internal.AllowedTriggers;
import java.sql.SQLException;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.env.Environment;

/**
 * Counts, encrypts and decrypts the rows of a column with its keys, as the application's job does.
 */
record RowRewriter(KeylessCounter stored, AttributeColumn column, AllowedTriggers triggers) {

  /**
   * Prepares a run.
   *
   * @param mode {@code ACCEPT} to encrypt, and {@code WRITE} to decrypt
   */
  static RowRewriter of(
      KeylessCounter stored, Plaintext mode, ColumnCiphers ciphers, Environment environment) {
    AttributeDescription attribute = stored.attribute();
    Row row = attribute.encryption().row();
    Map<String, Object> values =
        Map.of(
            "value",
            attribute.keyset(),
            "context",
            attribute.encryption().context(),
            "bindTo",
            row == null ? "" : row.attribute(),
            "plaintext",
            mode);
    DeclaredEncryption.Attribute declared =
        new DeclaredEncryption.Attribute(
            attribute.toString(),
            MergedAnnotation.of(Encrypted.class, values).synthesize(),
            attribute.type(),
            attribute.form(),
            conventions(environment));
    return new RowRewriter(
        stored,
        new AttributeColumn(
            DeclaredEncryption.of(declared, attribute.place().table(), attribute.column(), ciphers),
            attribute.qualifiedTable(),
            attribute.column(),
            attribute.place().id(),
            row == null
                ? Map.of()
                : Map.of(
                    row.attribute(),
                    new AttributeColumn.Row(
                        row.column(),
                        (result, position) -> result.getObject(position, row.type()))),
            null,
            attribute.storage().mapping(),
            attribute.storage().decimal()),
        AllowedTriggers.in(environment));
  }

  /**
   * Returns the conventions for plaintext. They ignore this process's time zone, which may differ
   * from the application's.
   */
  private static Conventions conventions(Environment environment) {
    String zone = environment.getProperty("spring.jpa.properties.hibernate.jdbc.time_zone");
    return Conventions.ofTool(zone == null ? null : ZoneId.of(zone));
  }

  int overhead() {
    return column.declared().cipher().overhead();
  }

  /** Counts the rows, and separately those with ciphertexts of other keys. */
  KeylessCounter.Counts count(KeylessCounter.Counts byLook) throws SQLException {
    StartupChecks.checkRows(List.of(column), stored.database()); // else its names are wrong

    KeyCounts counts = encryption().countByKey();
    long encrypted = counts.counts().values().stream().mapToLong(Long::longValue).sum();
    // a write between the two counts changes only one of these differences
    long foreign =
        Math.max(0, Math.min(byLook.encrypted() - encrypted, counts.unknown() - byLook.plain()));
    return new KeylessCounter.Counts(counts.unknown() - foreign, encrypted, foreign);
  }

  /** Encrypts the rows, and returns false if a row has failed. */
  boolean encrypt(KeylessCounter.Counts counts, Lines out) {
    return run(encryption().withAllowedTriggers(triggers.names()), "Encrypted", counts, out);
  }

  /** Decrypts the rows, and returns false if a row has failed. */
  boolean decrypt(KeylessCounter.Counts counts, Lines out) {
    return run(column.decryption(stored.database()), "Decrypted", counts, out);
  }

  private Reencryption<?> encryption() {
    return column.reencryptions(stored.database(), List.of()).findFirst().orElseThrow();
  }

  private static boolean run(
      Reencryption<?> rows, String verb, KeylessCounter.Counts counts, Lines out) {

    Progress<?> done =
        rows.onProgress(progress -> out.line("  %s of %s", progress.read(), counts.total()))
            .run(failure -> out.line("  %s", failure));
    out.line("  %s %s, failed %s", verb, done.reencrypted(), done.failed());
    return done.failed() == 0;
  }
}
