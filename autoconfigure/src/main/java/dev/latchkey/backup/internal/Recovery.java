package dev.latchkey.backup.internal;

import static java.util.Objects.requireNonNull;

import dev.latchkey.LatchkeyException;
import dev.latchkey.backup.internal.RecoveryStep.Verdict;
import dev.latchkey.check.internal.ConfiguredPolicies;
import dev.latchkey.internal.Printable;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.document.StoredDocument;
import dev.latchkey.key.document.internal.Backup;
import dev.latchkey.key.document.internal.BackupKey;
import dev.latchkey.key.document.internal.BackupRecord;
import dev.latchkey.property.internal.TextFiles;
import dev.latchkey.secret.SecretReference;
import dev.latchkey.secret.SecretSource;
import dev.latchkey.store.Backend;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;

/**
 * An opened backup file, and its way into a store. A recovery that was interrupted can be repeated.
 */
public final class Recovery {

  private final Backup backup;
  private final String digest;
  private final long recipient;

  private Recovery(Backup backup, String digest, long recipient) {
    this.backup = backup;
    this.digest = digest;
    this.recipient = recipient;
  }

  /** Writes a new key pair to two new files. */
  public static void generateKeys(Path privateKey, Path publicKey) throws IOException {
    BackupKey.generate().save(privateKey, publicKey);
  }

  public static void generatePrivateKey(Path file) {
    BackupKey.generate().savePrivate(file);
  }

  /** Writes the public half of a private key to a new file. */
  public static void derivePublicKey(Path privateKey, Path publicKey) throws IOException {
    read(privateKey).savePublic(publicKey);
  }

  private static BackupKey read(Path privateKey) throws IOException {
    String source = "The key file " + privateKey;
    return BackupKey.parsePrivate(TextFiles.read(privateKey, source), source);
  }

  /** The ID of the private or the public key in a text; empty if the text is not such a key. */
  public static Optional<Long> keyId(String text, boolean isPrivate) {
    try {
      return Optional.of(
          (isPrivate ? BackupKey.parsePrivate(text, "") : BackupKey.parsePublic(text, "")).id());
    } catch (LatchkeyException ex) {
      return Optional.empty();
    }
  }

  public static Recovery open(Path file, Path privateKey) throws IOException {
    BackupKey key = read(privateKey);
    try (InputStream stream = Files.newInputStream(file)) {
      byte[] bytes = stream.readNBytes(BackupKey.MAX_FILE_SIZE + 1);
      return new Recovery(key.open(bytes, file.toString()), BackupKey.digest(bytes), key.id());
    }
  }

  /** The time, the digest, the keys and the paths of secrets. */
  public String contents() {
    return summary().text();
  }

  BackupSummary summary() {
    return BackupSummary.of(backup, digest, recipient, Set.of());
  }

  Backup backup() {
    return backup;
  }

  /**
   * Refuses another file than the one that the job has written: anyone can encrypt for a public
   * key.
   */
  public void requireDigest(String expected) {
    if (!digest.equalsIgnoreCase(expected)) {
      throw new LatchkeyException(
          "The file has another SHA-256: " + digest,
          "Nothing was written. Check that the file and --sha256 are from the same run of the job. If they are, the file was replaced: use another copy.");
    }
  }

  /** The fields of the newest versions of secrets, as {@code PATH#FIELD}. */
  public Set<String> fields() {
    Set<String> names = new TreeSet<>();
    backup
        .secrets()
        .forEach(
            (path, fields) ->
                fields.keySet().forEach(it -> names.add(SecretRecovery.name(path, it))));
    return names;
  }

  /** The fields of a secret's newest version; empty if the file lacks the path. */
  public Map<String, @Nullable Object> secret(String path) {
    return backup.secrets().getOrDefault(path, Map.of());
  }

  public boolean hasKeysets() {
    return !backup.keysets().isEmpty();
  }

  /**
   * Refuses the file of another application. A drill needs no project, so a configuration without a
   * name accepts any file, except in a store that other applications share.
   */
  public void requireOwner(Environment project, boolean isShared) {
    if (backup.owner() != null) {
      requireOwner(backup.owner(), ConfiguredPolicies.owner(project), isShared);
    }
    for (Backup.Keyset each : backup.keysets()) {
      requireOwner(
          each.id().owner(), ConfiguredPolicies.owner(each.id().name(), project), isShared);
    }
  }

  private static void requireOwner(String found, Optional<String> configured, boolean isShared) {
    if (!configured.map(found::equals).orElse(!isShared)) {
      throw new LatchkeyException(
          "The backup belongs to the owner '%s', but the project %s"
              .formatted(
                  Printable.name(found),
                  configured.map("is '%s'"::formatted).orElse("has no spring.application.name")),
          "Nothing was written. Use this application's backup, or correct --project and --profiles.");
    }
  }

  /** Compares everything with a store, and writes nothing. */
  public Plan plan(Backend backend, SecretSource secrets) {
    return new Plan(steps(backend, secrets, List.of(), Set.of()));
  }

  /**
   * Compares everything with the store of a project, and writes nothing.
   *
   * @param replaced those of {@link #fields()} that get the backup's value
   */
  public Plan plan(
      Backend backend,
      SecretSource secrets,
      ConfigurableEnvironment project,
      Set<String> replaced) {
    FileGaps gaps = new FileGaps(backup, project);
    List<RecoveryStep> steps = steps(backend, secrets, gaps.references(), replaced);
    steps.addAll(gaps.keysets(backend));
    steps.addAll(gaps.secrets());
    return new Plan(steps);
  }

  private List<RecoveryStep> steps(
      Backend backend, SecretSource secrets, List<SecretReference> used, Set<String> replaced) {
    List<RecoveryStep> steps = new ArrayList<>();
    for (Backup.Keyset each : backup.keysets()) {
      BackupRecord record = BackupRecord.of(each.keys().metadata(), backup.createdAt(), recipient);
      steps.add(new KeysetRecovery(each, record, backend).plan());
    }
    Set<String> paths = new TreeSet<>(backup.secrets().keySet());
    paths.addAll(backup.versions().keySet());
    for (String path : paths) {
      PinnedVersions versions =
          new PinnedVersions(
              backup.versions().getOrDefault(path, Map.of()),
              used.stream()
                  .filter(it -> isIn(Set.of(path), it) && it.version() != null)
                  .map(it -> Long.valueOf(requireNonNull(it.version())))
                  .collect(Collectors.toSet()));
      steps.add(
          new SecretRecovery(secrets, replaced)
              .plan(path, backup.secrets().getOrDefault(path, Map.of()), versions));
    }
    steps.sort(Comparator.comparing(step -> step.disputed().isEmpty()));
    return steps;
  }

  private static boolean isIn(Set<String> paths, SecretReference reference) {
    return reference.prefix().equals(SecretReference.VAULT) && paths.contains(reference.path());
  }

  /**
   * What an operator does after the recovery, since the file lacks everything that happened later.
   */
  public List<String> advice() {
    List<String> advice = new ArrayList<>();
    if (!backup.leftOut().isEmpty()) {
      advice.add("Check each line 'Left out' above: the recovery does not restore those.");
    }
    if (!backup.versions().isEmpty()) {
      advice.add(
          "Do not move %s with 'secret copy', which loses pinned versions."
              .formatted(Printable.names(backup.versions().keySet())));
    }
    advice.add("Before the application writes, run its action 'status', and do what that says.");
    for (Backup.Keyset each : backup.keysets()) {
      String name = each.id().name();
      if (KeysetTemplate.of(each.keys().metadata().active().template()).family().outputsChange()) {
        advice.add(
            "If %s rotated after the backup, a unique index accepts duplicates. Before the first write, run 'rotate' with force, and then 'reencrypt'."
                .formatted(name));
      }
      if (!each.keys().remoteKeys().isEmpty()) {
        advice.add(
            "If the KMS has lost the signing keys of %s, they only verify. The status shows how to replace them."
                .formatted(name));
      }
    }
    if (!backup.keysets().isEmpty()) {
      advice.add(
          "Repeat each 'compromise' and each destruction since %s.".formatted(backup.createdAt()));
      advice.add(
          "Usage counters may have started again at zero. Rotate the keysets that encrypt, and back up.");
    }
    return advice;
  }

  /**
   * Names each {@code minimum-generation} with which startup refuses a recovered keyset. The
   * property guards against a rollback, so only an operator lowers it.
   */
  public List<String> adviceOnGenerations(Backend recovered, Environment project) {
    List<String> advice = new ArrayList<>();
    for (Backup.Keyset each : backup.keysets()) {
      String property = "latchkey.keysets.%s.minimum-generation".formatted(each.id().name());
      Binder.get(project)
          .bind(property, String.class)
          .ifBound(
              minimum -> {
                long generation =
                    recovered.keysets().load(each.id()).map(StoredDocument::generation).orElse(0L);
                // only the deployment may know the value of a placeholder
                if (!minimum.strip().matches("\\d{1,18}")
                    || Long.parseLong(minimum.strip()) > generation) {
                  advice.add(
                      "Set %s=%s before an instance starts. With a higher value, startup refuses the recovered keyset."
                          .formatted(property, generation));
                }
              });
    }
    return advice;
  }

  /** What a recovery does with each keyset and secret. */
  public static final class Plan {

    private final List<RecoveryStep> steps;

    private Plan(List<RecoveryStep> steps) {
      this.steps = steps;
    }

    public List<String> lines() {
      return steps.stream().map(RecoveryStep::text).map(Printable::text).toList();
    }

    /** The fields that keep another value than the backup's, as {@code PATH#FIELD}. */
    public List<String> disputed() {
      return steps.stream().flatMap(step -> step.disputed().stream()).toList();
    }

    /** What else does not get its old value back. */
    public List<String> cautions() {
      return steps.stream().flatMap(step -> step.cautions().stream()).map(Printable::text).toList();
    }

    /** The lines of the keysets that the application may still lack after the recovery. */
    public List<String> unrecovered() {
      return steps.stream()
          .filter(step -> step.verdict() == Verdict.MISSING || step.verdict() == Verdict.LOST)
          .map(step -> Printable.text(step.text()))
          .toList();
    }

    /**
     * Fails a plan that is only shown, so that an operator keeps the instances running.
     *
     * @param applying the command that applies the plan
     */
    public void requireNoLostKeyset(String applying) {
      if (has(Verdict.LOST)) {
        throw new LatchkeyException(
            "The file lacks a stored keyset that no longer opens",
            "Nothing was written. Keep the instances running, and do what the line of that keyset says. To recover everything else, and leave that keyset untouched, run:\n    "
                + applying);
      }
    }

    /** Fails unless every step may be taken. */
    public void check(boolean force) {
      if (has(Verdict.REFUSED)) {
        throw new LatchkeyException(
            "The recovery would lose keys that are in the store",
            "Nothing was written. Do what the line of that keyset says.");
      }
      if (has(Verdict.NEEDS_FORCE) && !force) {
        throw new LatchkeyException(
            "The store conflicts with the backup",
            "Nothing was written. Check the store, and the lines that mention --force. If they are as you expect, add --force.");
      }
    }

    private boolean has(Verdict verdict) {
      return steps.stream().anyMatch(step -> step.verdict() == verdict);
    }

    /** Checks all steps, and then takes them. */
    public void apply(boolean force) {
      check(force);
      steps.forEach(step -> step.write().run());
    }
  }
}
