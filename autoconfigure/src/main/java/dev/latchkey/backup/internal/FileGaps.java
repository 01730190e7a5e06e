package dev.latchkey.backup.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.backup.internal.RecoveryStep.Verdict;
import dev.latchkey.check.internal.ConfiguredPolicies;
import dev.latchkey.env.internal.ConfiguredReferences;
import dev.latchkey.env.internal.raw.RawProperties;
import dev.latchkey.env.internal.raw.ReferenceUses;
import dev.latchkey.internal.AccessRefusedException;
import dev.latchkey.internal.NewerFormatException;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.document.StoredDocument;
import dev.latchkey.key.document.internal.Backup;
import dev.latchkey.key.document.internal.KeysetRepository;
import dev.latchkey.key.internal.KeysetSnapshot;
import dev.latchkey.secret.SecretReference;
import dev.latchkey.secret.SecretValue;
import dev.latchkey.store.Backend;
import dev.latchkey.store.internal.UnnamedApplication;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.ConfigurableEnvironment;

/** Names the keysets and secrets of a project that a backup file lacks. Its steps write nothing. */
record FileGaps(Backup backup, ConfigurableEnvironment project) {

  /** The references in the project's properties, imports and rotating secrets. */
  List<SecretReference> references() {
    RawProperties properties = new RawProperties(project);
    List<SecretReference> all = new ArrayList<>();
    ReferenceUses.in(properties).all().stream()
        .flatMap(it -> Stream.ofNullable(it.parsed()))
        .forEach(all::add);
    properties.imports().forEach(it -> all.add(it.getSource().imported().path()));
    try {
      ConfiguredReferences configured =
          ConfiguredReferences.in(project).answeredBy(Set.of(SecretReference.VAULT));
      all.addAll(configured.lookups());
      all.addAll(configured.followed());
    } catch (LatchkeyException ex) {
      // startup reports a mistyped reference, which must not prevent a recovery
    }
    return all;
  }

  List<RecoveryStep> secrets() {
    return references().stream()
        .flatMap(it -> lacked(it).stream())
        .distinct()
        .map(
            it ->
                "The file lacks %s. %s"
                    .formatted(
                        it,
                        it.prefix().equals(SecretReference.VAULT)
                            ? "Unless it is leased, or the store still has it, add it with 'latchkey secret put'."
                            : "Check that its own source still has it."))
        .map(text -> new RecoveryStep(text, Verdict.SAFE))
        .toList();
  }

  /** Returns the path or the field of a reference, if the file lacks it. */
  Optional<SecretReference> lacked(SecretReference reference) {
    String path = reference.path();
    if (!reference.prefix().equals(SecretReference.VAULT)
        || !(backup.secrets().containsKey(path)
            || (reference.version() != null && backup.versions().containsKey(path)))) {
      return Optional.of(UsedSecrets.pathOf(reference));
    }
    // PinnedVersions reports a version that is missing
    Map<String, @Nullable Object> fields =
        reference.version() == null
            ? backup.secrets().get(path)
            : backup.versions().getOrDefault(path, Map.of()).get(Long.valueOf(reference.version()));
    return fields == null
            || reference.field() == null
            || SecretValue.keyValue(path, fields, 0).has(reference.field())
        ? Optional.empty()
        : Optional.of(reference.generating(null));
  }

  List<RecoveryStep> keysets(Backend store) {
    OtherKeysets others =
        OtherKeysets.besides(
            backup.keysets().stream().map(it -> it.id().name()).toList(),
            Optional.ofNullable(backup.owner())
                .or(() -> ConfiguredPolicies.owner(project))
                .orElse(UnnamedApplication.OWNER),
            project,
            store::keysets);
    return Stream.concat(
            others.ids().stream().map(id -> keyset(id, store, others.isComplete())),
            others.notChecked("recover").stream()
                .map(text -> new RecoveryStep("Not checked: " + text, Verdict.SAFE)))
        .toList();
  }

  private static RecoveryStep keyset(KeysetId id, Backend store, boolean isListed) {
    String lacks = "The file lacks keyset " + id.name();
    String lastCopy = "Keep the instances running, because they may hold its last copy.";
    KeysetRepository repository = new KeysetRepository(store.keysets(), store.keyEncryptionKeys());
    boolean isStored = isListed;
    try {
      StoredDocument document = store.keysets().load(id).orElse(null);
      if (document == null) {
        return new RecoveryStep(
            "%s, and so does this store. %s If it was ever used, restore it from an instance or a newer backup."
                .formatted(lacks, lastCopy),
            Verdict.MISSING);
      }
      isStored = true;
      KeysetSnapshot ignored = repository.open(id, document);
      return new RecoveryStep(
          lacks + ", which opens in the store: keep it, and write a new backup.", Verdict.SAFE);
    } catch (LatchkeyException ex) {
      boolean mayOpen =
          !isStored
              || ex instanceof StoreUnavailableException
              || ex instanceof AccessRefusedException
              || ex instanceof NewerFormatException;
      return mayOpen
          ? new RecoveryStep(
              "%s, and the command cannot read it from the store. %s Check it with the action 'status'."
                  .formatted(lacks, lastCopy),
              Verdict.MISSING)
          : new RecoveryStep(
              "%s, and its stored document does not open (%s). %s Look for a newer backup, or for its key-encryption key. %s."
                  .formatted(lacks, ex.getMessage(), lastCopy, OtherKeysets.IF_UNUSED),
              Verdict.LOST);
    }
  }
}
