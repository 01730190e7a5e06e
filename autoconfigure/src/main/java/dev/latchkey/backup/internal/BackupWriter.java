package dev.latchkey.backup.internal;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.latchkey.LatchkeyException;
import dev.latchkey.check.internal.ConfiguredPolicies;
import dev.latchkey.internal.ApplicationTime;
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
import dev.latchkey.secret.rotating.internal.RotatingSecrets;
import dev.latchkey.store.Backend;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;

/** Writes one backup of an application whose beans exist. */
public final class BackupWriter {

  private final ConfigurableApplicationContext context;
  private final Set<String> leftOut = new TreeSet<>();
  private final List<String> attention = new ArrayList<>();

  private BackupWriter(ConfigurableApplicationContext context) {
    this.context = context;
  }

  /**
   * A backup that was written.
   *
   * @param leftOut what the application uses, and no backup contains
   * @param attention what has failed without preventing the backup of the keys
   */
  public record Written(
      String file,
      @JsonUnwrapped BackupSummary contents,
      Set<String> leftOut,
      List<String> attention) {

    public String text() {
      List<String> lines =
          new ArrayList<>(List.of("The backup is saved as %s.".formatted(file), contents.text()));
      leftOut.forEach(each -> lines.add("Left out: " + each));
      attention.forEach(each -> lines.add("\n" + each));
      return String.join("\n", lines);
    }
  }

  /** Writes a new file, and only then records in the store which keys it contains. */
  public static Written write(Path file, ConfigurableApplicationContext context) {
    return new BackupWriter(context).write(file);
  }

  private Written write(Path file) {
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
    Backup backup =
        new Backup(now, ConfiguredPolicies.owner(environment).orElse(null), keysets(), secrets());
    byte[] sealed = recipient.seal(backup);
    NewFile.write(file, sealed);
    for (Backup.Keyset each : backup.keysets()) {
      BackupRecord record = BackupRecord.of(each.keys().metadata(), now, recipient.id());
      attempt(
          "The backup of %s is not recorded".formatted(each.id().name()),
          () -> record.save(backend().keysets(), each.id()));
    }
    return new Written(
        file.toString(), BackupSummary.of(backup, BackupKey.digest(sealed)), leftOut, attention);
  }

  private List<Backup.Keyset> keysets() {
    List<Backup.Keyset> keysets = new ArrayList<>();
    for (KeysetStatus each : context.getBean(RotationService.class).keysets().values()) {
      if (each.access().owns()) {
        keysets.add(keyset(each.id()));
      } else {
        leftOut.add("keyset %s (its owner backs it up)".formatted(each.id()));
      }
    }
    return keysets;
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
                        "DO NOT RESTART the instances. Their status shows how to restore it."))
            .snapshot();
    List<KeyMetadata> receipts = new ArrayList<>();
    Map<String, ReferenceNames.Kind> data = new HashMap<>();
    attempt(
        "The file lacks the receipts of " + id.name(),
        () -> receipts.addAll(DestructionReceipts.nextTo(store).load(id)));
    attempt(
        "The file lacks the names of the data of " + id.name(),
        () -> data.putAll(new ReferenceNames(store).load(id).data()));
    if (!keys.remoteKeys().isEmpty()) {
      leftOut.add("the private keys of %s (they stay in the KMS)".formatted(id.name()));
    }
    return new Backup.Keyset(keys.with(metadata -> metadata.with(receipts)), data);
  }

  private Map<String, Map<String, @Nullable Object>> secrets() {
    UsedSecrets used =
        new UsedSecrets(context.getEnvironment(), context.getBean(RotatingSecrets.class));
    Map<String, Map<String, @Nullable Object>> secrets = new HashMap<>();
    for (SecretReference each : used.paths()) {
      attempt(
          "The file lacks " + each,
          () ->
              used.whyLeftOut(each)
                  .ifPresentOrElse(
                      reason -> leftOut.add("%s (%s)".formatted(each, reason)),
                      () ->
                          used.read(each)
                              .ifPresent(value -> secrets.put(each.path(), value.values()))));
    }
    return secrets;
  }

  /** The keys are worth saving, even if another part fails. */
  private void attempt(String otherwise, Runnable part) {
    try {
      part.run();
    } catch (LatchkeyException ex) {
      attention.add("%s: %s. %s".formatted(otherwise, ex.getMessage(), ex.action()));
    }
  }

  /** Opens the store on first need: an application may have neither keysets nor a store. */
  private Backend backend() {
    return context.getBean(Backend.class);
  }
}
