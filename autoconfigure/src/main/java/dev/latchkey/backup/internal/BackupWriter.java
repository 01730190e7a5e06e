package dev.latchkey.backup.internal;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.check.internal.ConfiguredPolicies;
import dev.latchkey.internal.ApplicationTime;
import dev.latchkey.internal.LostKeys;
import dev.latchkey.internal.NewFile;
import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.key.document.internal.Backup;
import dev.latchkey.key.document.internal.BackupKey;
import dev.latchkey.key.document.internal.BackupRecord;
import dev.latchkey.key.document.internal.DestructionReceipts;
import dev.latchkey.key.document.internal.KeysetRepository;
import dev.latchkey.key.document.internal.ProvenReads;
import dev.latchkey.key.document.internal.ReferenceNames;
import dev.latchkey.key.internal.KeysetSnapshot;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.secret.SecretReference;
import dev.latchkey.secret.SecretValue;
import dev.latchkey.secret.rotating.internal.RotatingSecrets;
import dev.latchkey.store.Backend;
import dev.latchkey.store.internal.disk.Disks;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;

/** Writes one backup of an application whose beans exist. */
public final class BackupWriter {

  private static final Logger logger = LoggerFactory.getLogger(BackupWriter.class);

  private final ConfigurableApplicationContext context;
  private final Map<String, Map<String, @Nullable Object>> secrets = new HashMap<>();
  private final Map<String, Map<Long, Map<String, @Nullable Object>>> versions = new HashMap<>();
  private final Set<String> leftOut = new TreeSet<>();

  /**
   * The omissions that a lost store takes with it. Only these are in the file, since a recovery
   * asks the operator to check each listed secret.
   */
  private final Set<String> atRisk = new TreeSet<>();

  private final List<String> attention = new ArrayList<>();

  private BackupWriter(ConfigurableApplicationContext context) {
    this.context = context;
  }

  /**
   * A backup that was written.
   *
   * @param attention what has failed without preventing the backup of the keys
   * @param notChecked what may exist without a line in the contents
   */
  public record Written(
      String file,
      @JsonUnwrapped BackupSummary contents,
      List<String> attention,
      List<String> notChecked) {

    public String text() {
      List<String> lines =
          new ArrayList<>(List.of("The backup is saved as %s.".formatted(file), contents.text()));

      notChecked.forEach(each -> lines.add("Not checked: " + each));
      attention.forEach(each -> lines.add("\n" + each));
      return String.join("\n", lines);
    }
  }

  /**
   * Writes a new file, and only then records in the store which keys it contains.
   *
   * @param output the file, or a directory for it
   */
  public static Written write(Path output, ConfigurableApplicationContext context) {
    return new BackupWriter(context).write(output);
  }

  private Written write(Path output) {
    ConfigurableEnvironment environment = context.getEnvironment();
    BackupKey recipient =
        BackupProperties.recipient(environment)
            .orElseThrow(
                () ->
                    new LatchkeyException(
                        BackupProperties.PUBLIC_KEY + " is not set",
                        "Create a key pair with `latchkey backup keygen`, and set the property to the public key, such as classpath:backup-key.json."));
    Instant now =
        context.getBean(ApplicationTime.class).clock().instant().truncatedTo(ChronoUnit.SECONDS);
    List<Backup.Keyset> keysets = ownedKeysets();
    OtherKeysets others = OtherKeysets.in(context);
    others.ids().forEach(id -> otherKeyset(id).ifPresent(keysets::add));
    noteReadKeysets(keysets);
    readSecrets();
    Backup backup =
        new Backup(
            now,
            ConfiguredPolicies.owner(environment).orElse(null),
            keysets,
            secrets,
            versions,
            List.copyOf(atRisk));
    byte[] sealed = recipient.seal(backup);
    String digest = BackupKey.digest(sealed);
    Path file = Files.isDirectory(output) ? output.resolve(name(backup, digest)) : output;
    NewFile.write(file, sealed);
    warnIfTemporary(file);
    for (Backup.Keyset each : backup.keysets()) {
      BackupRecord record = BackupRecord.of(each.keys().metadata(), now, recipient.id());
      attempt(
          each.id(),
          "The backup of %s is not recorded".formatted(each.id().name()),
          () -> record.save(backend().keysets(), each.id()));
    }
    return new Written(
        file.toString(),
        BackupSummary.of(backup, digest, recipient.id(), leftOut),
        attention,
        others.notChecked("backup"));
  }

  /** Names sort by time, and differ for two jobs in the same second. */
  private static String name(Backup backup, String digest) {
    return "%s-%s-%s.backup"
        .formatted(
            Objects.requireNonNullElse(backup.owner(), "latchkey").replaceAll("[^\\w-]", "_"),
            backup.createdAt().toString().replaceAll("[-:]", ""),
            digest.substring(0, 8));
  }

  private void warnIfTemporary(Path file) {
    if (Disks.ofDeployment(context.getEnvironment(), System.getenv())
        .filter(disks -> disks.discard(file))
        .isPresent()) {
      logger.warn(
          "{} is not on a persistent volume. Copy it before this container or machine stops", file);
    }
  }

  private List<Backup.Keyset> ownedKeysets() {
    List<Backup.Keyset> keysets = new ArrayList<>();
    for (KeysetStatus each : rotation().keysets().values()) {
      if (each.access().owns()) {
        keysets.add(keyset(each.id()));
      }
    }
    return keysets;
  }

  /** Reads a further keyset of the owner, such as a worker's, or notes why the file lacks it. */
  private Optional<Backup.Keyset> otherKeyset(KeysetId id) {
    // a file has one keyset of each name, and a recovery requires the configured owner
    if (ConfiguredPolicies.owner(id.name(), context.getEnvironment())
        .filter(owner -> !owner.equals(id.owner()))
        .isPresent()) {
      leftOut.add(OtherKeysets.leftOut(id, "backup"));
      return Optional.empty();
    }
    try {
      return Optional.of(keyset(id));
    } catch (LatchkeyException ex) {
      leftOut.add(OtherKeysets.leftOut(id, "backup"));
      failed(id, "The file lacks keyset " + id.name(), ex);
      return Optional.empty();
    }
  }

  private void noteReadKeysets(List<Backup.Keyset> saved) {
    rotation().keysets().values().stream()
        .map(KeysetStatus::id)
        .filter(id -> saved.stream().noneMatch(it -> it.id().equals(id)))
        .forEach(id -> leftOut.add("keyset %s (its owner backs it up)".formatted(id)));
  }

  private Backup.Keyset keyset(KeysetId id) {
    KeysetStore store = new ProvenReads(backend().keysets());
    KeysetSnapshot keys =
        new KeysetRepository(store, backend().keyEncryptionKeys())
            .load(id, null)
            .orElseThrow(
                () ->
                    new LatchkeyException(
                        "Keyset %s is gone from %s".formatted(id.name(), store.location(id)),
                        LostKeys.WARNING))
            .snapshot();
    List<KeyMetadata> receipts = new ArrayList<>();
    Map<String, ReferenceNames.Kind> data = new HashMap<>();
    attempt(
        id,
        "The file lacks the receipts of " + id.name(),
        () -> receipts.addAll(DestructionReceipts.nextTo(store).load(id)));
    attempt(
        id,
        "The file lacks the names of the data of " + id.name(),
        () -> data.putAll(new ReferenceNames(store).load(id).data()));
    if (!keys.remoteKeys().isEmpty()) {
      leftOut.add("the private keys of %s (they stay in the KMS)".formatted(id.name()));
    }
    return new Backup.Keyset(keys.with(metadata -> metadata.with(receipts)), data);
  }

  private void readSecrets() {
    UsedSecrets used =
        new UsedSecrets(context.getEnvironment(), context.getBean(RotatingSecrets.class));
    List<SecretReference> ofStartup = used.paths();
    LateReferences late = LateReferences.in(context);
    Set<SecretReference> paths = new LinkedHashSet<>(ofStartup);
    late.references().forEach(each -> paths.add(UsedSecrets.pathOf(each)));
    late.computed().forEach(each -> atRisk.add(each + "... (the rest is not known at startup)"));
    for (SecretReference path : paths) {
      // only a read distinguishes a lease from a secret in KV version 1
      boolean mayBeStored =
          path.prefix().equals(SecretReference.VAULT) && !ofStartup.contains(path);
      try {
        used.whyLeftOut(path)
            .ifPresentOrElse(
                reason -> (mayBeStored ? atRisk : leftOut).add(omission(path, reason)),
                () -> {
                  Optional<SecretValue> value = used.read(path);
                  value.ifPresent(it -> save(path, it));
                  late.notGeneratedIn(path, value)
                      .forEach(
                          it ->
                              atRisk.add(
                                  omission(
                                      it, "not generated yet: back up again after its first use")));
                });
      } catch (LatchkeyException ex) {
        atRisk.add(omission(path, String.valueOf(ex.getMessage())));
        if (ofStartup.contains(path) && path.version() == null) { // other paths may never be used
          failed("The file lacks " + path, ex);
        }
      }
    }
  }

  private void save(SecretReference path, SecretValue value) {
    if (path.version() == null) {
      secrets.put(path.path(), value.values());
    } else {
      versions
          .computeIfAbsent(path.path(), it -> new HashMap<>())
          .put(Long.valueOf(path.version()), value.values());
    }
  }

  private static String omission(SecretReference secret, String reason) {
    return "%s (%s)".formatted(secret, reason);
  }

  /** The keys are worth saving, even if another part fails. */
  private void attempt(KeysetId keyset, String otherwise, Runnable part) {
    try {
      part.run();
    } catch (LatchkeyException ex) {
      failed(keyset, otherwise, ex);
    }
  }

  /** The job need not be allowed to access a keyset that its profiles do not own. */
  private void failed(KeysetId keyset, String effect, LatchkeyException cause) {
    if (rotation().owned(keyset.name()).isPresent() || cause instanceof StoreUnavailableException) {
      failed(effect, cause);
    } else {
      logger.warn("{}: {}", effect, cause.getMessage());
    }
  }

  private void failed(String effect, LatchkeyException cause) {
    attention.add("%s: %s. %s".formatted(effect, cause.getMessage(), cause.action()));
  }

  private RotationService rotation() {
    return context.getBean(RotationService.class);
  }

  /** Opens the store on first need: an application may have neither keysets nor a store. */
  private Backend backend() {
    return context.getBean(Backend.class);
  }
}
