package dev.latchkey.key.document.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.latchkey.LatchkeyException;
import dev.latchkey.internal.JsonDocuments;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.KeysetMetadata;
import dev.latchkey.key.document.internal.ReferenceNames.Kind;
import dev.latchkey.key.internal.AccessesKeyMaterial;
import dev.latchkey.key.internal.KeysetDraft;
import dev.latchkey.key.internal.KeysetSnapshot;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * The JSON inside a backup file. Anyone with the public key can write one, so nothing is trusted.
 */
@AccessesKeyMaterial
final class BackupDocument {

  private static final int FORMAT = 1;

  /** Keeps the digits of the numbers in secrets. */
  private static final JsonMapper JSON =
      DocumentJson.LONG.rebuild().enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS).build();

  private BackupDocument() {}

  /** Its last two fields are absent from a file if they are empty. */
  private record Content(
      int format,
      Instant createdAt,
      @Nullable String owner,
      Map<String, Entry> keysets,
      Map<String, Map<String, @Nullable Object>> secrets,
      @JsonInclude(JsonInclude.Include.NON_EMPTY)
          Map<String, Map<Long, Map<String, @Nullable Object>>> versions,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> leftOut) {

    Content {
      if (format != FORMAT) {
        throw new IllegalArgumentException("unknown format");
      }
      createdAt = Instant.ofEpochMilli(createdAt.toEpochMilli()); // the range of stored times
      keysets = new TreeMap<>(Map.copyOf(keysets));
      secrets = new TreeMap<>(Map.copyOf(secrets));
      versions = new TreeMap<>(requireNonNullElse(versions, Map.of()));
      versions.replaceAll((path, pinned) -> new TreeMap<>(Map.copyOf(pinned)));
      leftOut = List.copyOf(requireNonNullElse(leftOut, List.of()));
    }
  }

  /** Has either a Tink keyset or {@link MixedKeys}. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record Entry(
      long generation,
      KeysetMetadata metadata,
      byte @Nullable [] tink,
      byte @Nullable [] mixed,
      Map<String, Kind> data) {

    Entry {
      KeysetId.requireOwner(metadata.owner());
      KeysetId.requireName(metadata.name());
      if ((tink == null) == (mixed == null)) {
        throw new IllegalArgumentException("expected one kind of keys");
      }
      data = new TreeMap<>(Map.copyOf(data));
    }
  }

  static byte[] write(Backup backup) throws GeneralSecurityException {
    Map<String, Entry> keysets = new HashMap<>();
    for (Backup.Keyset each : backup.keysets()) {
      KeysetSnapshot keys = each.keys();
      KeysetDraft draft = new KeysetDraft(keys.metadata(), keys.handle(), keys.destroyedInKms());
      boolean mixed = draft.hasRemoteKeys();
      byte[] bytes = KeysetDocument.serialize(draft);
      keysets.put(
          each.id().name(),
          new Entry(
              keys.generation(),
              keys.metadata(),
              mixed ? null : bytes,
              mixed ? bytes : null,
              each.data()));
    }
    return JSON.writeValueAsBytes(
        new Content(
            FORMAT,
            backup.createdAt(),
            backup.owner(),
            keysets,
            backup.secrets(),
            backup.versions(),
            backup.leftOut()));
  }

  /** Failures have no cause, since the messages of parsers quote their input. */
  static Backup read(byte[] json, String file) {
    try {
      Content content = JsonDocuments.required(JSON.readValue(json, Content.class));
      List<Backup.Keyset> keysets = new ArrayList<>();
      for (Map.Entry<String, Entry> each : content.keysets().entrySet()) {
        keysets.add(keyset(each.getKey(), each.getValue(), content.createdAt()));
      }
      return new Backup(
          content.createdAt(),
          content.owner(),
          keysets,
          content.secrets(),
          content.versions(),
          content.leftOut());
    } catch (JacksonException ex) {
      throw DocumentJson.isNewer(new String(json, UTF_8), ex)
          ? new LatchkeyException(
              "A newer version of Latchkey wrote " + file, "Use the command of that version.")
          : invalid(file);
    } catch (GeneralSecurityException | IllegalArgumentException | LatchkeyException ex) {
      throw invalid(file);
    }
  }

  private static Backup.Keyset keyset(String name, Entry entry, Instant createdAt)
      throws GeneralSecurityException {
    boolean mixed = entry.mixed() != null;
    KeysetDraft draft =
        KeysetDocument.parse(
            requireNonNull(mixed ? entry.mixed() : entry.tink()), mixed, entry.metadata());
    if (draft
        .contradiction(new KeysetId(entry.metadata().owner(), name), entry.generation())
        .isPresent()) {
      throw new GeneralSecurityException("The metadata does not describe the keys");
    }
    return new Backup.Keyset(KeysetSnapshot.of(draft, entry.generation(), createdAt), entry.data());
  }

  private static LatchkeyException invalid(String file) {
    return new LatchkeyException(
        file + " decrypts, but is not a backup that this version of Latchkey can read",
        "Compare its SHA-256 with the log of the job that wrote it. If they are equal, use the command of the application's version.");
  }
}
