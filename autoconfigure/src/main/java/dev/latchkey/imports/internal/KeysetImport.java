package dev.latchkey.imports.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.crypto.tink.Aead;
import dev.latchkey.LatchkeyException;
import dev.latchkey.imports.internal.format.ExistingKeys;
import dev.latchkey.imports.internal.format.ImportedJwtKeys;
import dev.latchkey.imports.internal.format.KeySource;
import dev.latchkey.imports.internal.format.TinkKeyset;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.Subject;
import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.KeysetMetadata;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.PrimitiveFamily;
import dev.latchkey.key.internal.AccessesKeyMaterial;
import dev.latchkey.key.internal.KeysetEditor;
import dev.latchkey.key.internal.KeysetSnapshot;
import dev.latchkey.key.internal.token.JwkSets;
import dev.latchkey.key.internal.token.TokenKey;
import dev.latchkey.store.internal.ImportProblems;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.env.PropertyResolver;

/** Starts a keyset with imported keys, and reports whether the keyset holds them. */
@AccessesKeyMaterial
final class KeysetImport {

  private static final String ONCE_UNNEEDED =
      "once every environment has imported the keys, a backup has them, and no rollback needs it";

  private static final Logger logger = LoggerFactory.getLogger(KeysetImport.class);

  private final ImportFrom from;
  private final @Nullable ImportedStore store;
  private final @Nullable Supplier<Aead> key;
  private final PropertyResolver properties;

  private final Set<Problem> doubts = new CopyOnWriteArraySet<>();

  /** IDs of the keys that the keyset was to start with; null if the keyset existed. */
  private volatile @Nullable Set<Long> keyIds;

  private volatile Set<Long> compared = Set.of();

  /** The keys for tokens that the keyset was to start with, until they are compared with it. */
  private volatile @Nullable ImportedJwtKeys tokenKeys;

  /**
   * @param store the store that the keyset comes from; null if it comes from a file or a property
   * @param key decrypts a Tink keyset; null if that is in cleartext
   */
  KeysetImport(
      ImportFrom from,
      @Nullable ImportedStore store,
      @Nullable Supplier<Aead> key,
      PropertyResolver properties) {
    this.from = from;
    this.store = store;
    this.key = key;
    this.properties = properties;
  }

  KeysetEditor start(KeysetId id, KeysetTemplate template, Duration propagation) {
    try {
      if (store != null) {
        refuseSampleToken();
        KeysetSnapshot moved = store.load(id);
        store.requireSamePrimitives(moved, template);
        keyIds = keyIds(moved);
        return KeysetEditor.move(id, moved, propagation);
      }
      return withKeys(
          template,
          keys -> {
            keyIds = keys.keyIds();
            tokenKeys = keys instanceof ImportedJwtKeys tokens ? tokens : null;
            return keys.start(id, template, propagation);
          });
    } catch (LatchkeyException ex) {
      throw new LatchkeyException(
          "%s.import-from: %s".formatted(from.property(), ex.getMessage()),
          "No keyset was created. " + ex.action(),
          ex);
    }
  }

  private <T> T withKeys(KeysetTemplate template, Function<ExistingKeys, T> use) {
    byte[] content = new ImportedResource(from, properties).read(isForTokens(template.name()));
    try {
      ExistingKeys keys = keys(content, template.family());
      if (!(keys instanceof ImportedJwtKeys)) {
        refuseSampleToken();
      }
      return use.apply(keys);
    } finally {
      Arrays.fill(content, (byte) 0);
    }
  }

  private ExistingKeys keys(byte[] content, PrimitiveFamily family) {
    String name = from.toString();
    if (key != null) {
      return TinkKeyset.encrypted(name, content, key.get(), from.associatedData().getBytes(UTF_8));
    }
    boolean exact = from.kind() == ImportFrom.Kind.PROPERTY;
    return ImportedJwtKeys.read(
            new KeySource(name, from.property(), from.options(), exact, doubts::add),
            content,
            family)
        .orElseGet(() -> TinkKeyset.inTheClear(name, content));
  }

  private void refuseSampleToken() {
    if (from.options().sampleToken() != null) {
      throw new LatchkeyException(
          "%s is not a secret, a JWK or a private key, which import-sample-token checks"
              .formatted(from),
          "Remove %s.import-sample-token. A keyset keeps its algorithms and key IDs."
              .formatted(from.property()));
    }
  }

  private static boolean isForTokens(String template) {
    return template.startsWith("JWT_");
  }

  private static Set<Long> keyIds(KeysetSnapshot moved) {
    return moved.metadata().keys().stream().map(KeyMetadata::id).collect(Collectors.toSet());
  }

  /** The IDs of the keys from outside of Latchkey, as of the last comparison. */
  Set<Long> importedKeys() {
    return store == null ? compared : Set.of();
  }

  /** The guesses that reading the source has taken so far. */
  List<Problem> doubts() {
    return List.copyOf(doubts);
  }

  /** Compares the source, as it is configured now, with a keyset. */
  ImportOutcome compare(KeysetSnapshot keyset, KeysetTemplate template) {
    KeysetMetadata held = keyset.metadata();
    Set<Long> started = keyIds;
    if (started != null) {
      // Another instance may have imported the same key first, with other settings.
      Optional<ImportedJwtKeys> tokens = Optional.ofNullable(tokenKeys);
      tokenKeys = null;
      return outcome(started, held, tokens.flatMap(it -> it.differenceFrom(keyset, template)));
    }
    if (store != null) {
      return outcome(
          keyIds(store.load(new KeysetId(held.owner(), held.name()))), held, Optional.empty());
    }
    return withKeys(
        template,
        keys ->
            outcome(
                keys.keyIds(),
                held,
                keys instanceof ImportedJwtKeys tokens
                    ? tokens.differenceFrom(keyset, template)
                    : Optional.empty()));
  }

  private ImportOutcome outcome(
      Set<Long> imported, KeysetMetadata held, Optional<String> difference) {
    compared = Set.copyOf(imported);
    Set<Long> missing = new TreeSet<>(imported);
    missing.removeIf(id -> held.state(id).isPresent());
    return new ImportOutcome(
        missing, difference.map(it -> ignoredSetting(held.name(), it)), doubts());
  }

  private Problem ignoredSetting(String keyset, String difference) {
    return ImportProblems.IMPORT_IGNORED
        .of(
            "Keyset %s imported the key of %s %s: that change is NOT applied to the key",
            keyset, from, difference)
        .act(
            "If today's tokens need it, import the key into a keyset with another name. If it is only meant for new keys, remove %s.import-from and the other import-* properties",
            from.property());
  }

  /**
   * Reports the outcome once the keyset is open. Only its keys show whether it started with the
   * imported ones: another instance may have created it first.
   */
  void report(KeysetSnapshot keyset, KeysetTemplate template, ImportProblems problems) {
    KeysetMetadata held = keyset.metadata();
    ImportOutcome outcome;
    try {
      outcome = compare(keyset, template);
    } catch (RuntimeException ex) {
      reportUnchecked(held.name(), ex, problems);
      return;
    }
    outcome.doubts().forEach(doubt -> problems.add(doubt.about(Subject.keyset(held.name()))));
    Optional<Problem> ignored =
        outcome.missing().isEmpty()
            ? outcome.ignoredSetting()
            : Optional.of(problem(held, outcome.missing()));
    if (ignored.isPresent()) {

      problems.add(ignored.get());
      return;
    }
    reportImported(held);
    if (from.options().sampleToken() != null) {
      logger.info("Keyset {}: the imported key verifies import-sample-token", held.name());
    }
    if (keyIds != null && store == null) {
      reportThumbprint(keyset);
    }
  }

  private void reportUnchecked(String keyset, RuntimeException failure, ImportProblems problems) {
    if (from.options().sampleToken() != null && failure instanceof LatchkeyException known) {
      problems.add(KeySource.UNCERTAIN.failure(known).about(Subject.keyset(keyset)));
      return;
    }
    logger.warn(
        "Keyset {} already exists; could not check whether it holds the keys of {}: {}."
            + " Keep {} until the check succeeds. To skip this check, remove {}.import-from",
        keyset,
        from,
        failure instanceof LatchkeyException
            ? failure.getMessage()
            : failure.getClass().getSimpleName(),
        from,
        from.property());
  }

  private void reportThumbprint(KeysetSnapshot keyset) {
    TokenKey.of(keyset.handle().getPrimary())
        .filter(active -> active.kid() == null)
        .flatMap(active -> JwkSets.kidOfTokens(active, keyset.handle()))
        .ifPresent(
            kid ->
                logger.info(
                    "Keyset {}: the 'kid' of the imported key is its thumbprint, {}. If verifiers know it by another name, import it with {}.import-kid",
                    keyset.metadata().name(),
                    kid,
                    from.property()));
  }

  private void reportImported(KeysetMetadata held) {
    if (keyIds != null) {
      logger.info(
          "Keyset {} starts with the keys of {}. Remove {}.import-from once every environment has imported them",
          held.name(),
          from,
          from.property());
    } else {
      logger.info(
          "Keyset {} already exists and holds the keys of {}: ignoring {}.import-from; remove it once every environment has imported the keys",
          held.name(),
          from,
          from.property());
    }
    if (from.kind() == ImportFrom.Kind.PROPERTY) {
      logger.info("Keyset {}: delete the imported secret {}", held.name(), ONCE_UNNEEDED);
    } else if (from.inTheClear() && from.exists(properties)) {
      logger.warn(
          "The keys of keyset {} are still in cleartext at {}. {} {}",
          held.name(),
          from,
          from.kind() == ImportFrom.Kind.CLASSPATH
              ? "Remove the file from the application's archive"
              : Files.isWritable(from.path())
                  ? "Delete the file"
                  : "Remove the file, or the volume that provides it,",
          ONCE_UNNEEDED);
    }
  }

  private Problem problem(KeysetMetadata held, Set<Long> missing) {
    return ImportProblems.IMPORT_IGNORED
        .of(
            "Keyset %s exists and does NOT hold key(s) %s of %s: nothing was imported",
            held.name(),
            missing.stream().map(String::valueOf).collect(Collectors.joining(", ")),
            from)
        .act(
            "Keep %s. %s. But first check whether another environment has created the keyset: each needs its own latchkey.owner",
            from,
            from.isStore()
                ? "Data encrypted with these keys needs them: import them into a new path or table."
                    + " If no such data is needed, remove %s.import-from".formatted(from.property())
                : (isForTokens(held.active().template())
                        ? "Today's tokens need these keys"
                        : "Data encrypted with these keys needs them")
                    + ": import them into a keyset with another name, and remove %s.import-from"
                        .formatted(from.property()));
  }
}
