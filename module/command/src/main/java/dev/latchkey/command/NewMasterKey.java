package dev.latchkey.command;

import dev.latchkey.LatchkeyException;
import dev.latchkey.command.internal.Console;
import dev.latchkey.command.internal.PrivateFiles;
import dev.latchkey.command.internal.Project;
import dev.latchkey.command.internal.ProjectSealedFile;
import dev.latchkey.command.internal.SealedSecrets;
import dev.latchkey.command.internal.SecretStore;
import dev.latchkey.command.internal.Sibling;
import dev.latchkey.command.internal.edit.Changes;
import dev.latchkey.property.internal.StoreChoice;
import dev.latchkey.property.internal.TextFiles;
import dev.latchkey.sealed.internal.MasterKey;
import dev.latchkey.sealed.internal.MasterKeys;
import dev.latchkey.sealed.internal.SealedFile;
import dev.latchkey.sealed.internal.SealedFileWriter;
import dev.latchkey.sealed.internal.SealedSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Creates the master key of an environment. The key is saved before anything depends on it.
 *
 * @param keyFile the value of {@code --key-file}
 */
record NewMasterKey(Project project, Console console, String keyFile) {

  /** Creates the first key, and an empty sealed file if the configuration names one. */
  void create() throws IOException {
    project.requireApplication();
    ConfigurableEnvironment environment = project.environment();
    Path target = outsideProject();
    MasterKey key = ofSibling(target).orElseGet(MasterKey::generate);
    if (SecretStore.sealed.isNamedIn(environment)) {
      ProjectSealedFile sealed = project.sealed(environment);
      requireNew(sealed);
      Changes.allOrNone(
          changes -> {
            save(key, target, changes);
            changes.create(sealed.file(), () -> SealedFileWriter.create(sealed.file(), key));
          });
      report(key, target);
      console.line("Created the %s. Commit it.", sealed.description());
    } else if (wrapsKeysets(environment)) {
      Changes.allOrNone(changes -> save(key, target, changes));
      report(key, target);
    } else {
      throw new LatchkeyException(
          "The configuration sets neither latchkey.sealed-file nor latchkey.kms.type=master-key",
          "Name the profile that sets them with --profiles. Nothing was written.");
    }
    console.line("On each server, put the key into the file that latchkey.master-key-file names.");
    if (wrapsKeysets(environment)) {
      console.line("If keysets exist already, keep their key there too, after the new key.");
    }
  }

  /** Seals all values for a new key. */
  void replace() throws IOException {
    project.requireApplication();
    ConfigurableEnvironment environment = project.environment();
    if (!SecretStore.sealed.isNamedIn(environment) && wrapsKeysets(environment)) {
      throw new LatchkeyException(
          "latchkey.sealed-file is not set, so there is nothing to seal again",
          "For keysets alone, run `%s`.".formatted(command("keygen")));
    }
    Path target = outsideProject();
    ProjectSealedFile sealed = project.sealed(environment);
    SealedSecrets old = sealed.open(project.advice());
    old.requireKey();
    MasterKey key =
        ofSibling(target).filter(it -> !it.id().equals(old.keyId())).orElseGet(MasterKey::generate);
    Changes.allOrNone(
        changes ->
            SealedFileWriter.update(
                sealed.file(),
                current -> {
                  SealedFile next = current.rekeyed(old.keys(), key);
                  save(key, target, changes);
                  return next;
                }));
    report(key, target);
    console.line("The %s now needs this key. Next:", sealed.description());
    siblingsWith(old.keyId())
        .forEach(
            each ->
                console.line(
                    "- Repeat this command in %s, which has the same master key, and take each step for both.",
                    each));
    console.line("- Give the servers both keys: first %s, then %s.", key.id(), old.keyId());
    console.line("- Commit the file, and deploy.");
    if (wrapsKeysets(environment)) {
      console.line(
          "- Once every instance has both keys, run the jar with --latchkey.action=rewrap.");
    }
    console.line(
        "- Restart with %s alone. Keep %s offline, for older jars and dumps.",
        key.id(), old.keyId());
    nameExposedSecrets(SealedFile.read(sealed.file()));
    if (wrapsKeysets(environment)) {
      console.line(
          "If the old master key is compromised, so are the keysets. After the rewrap, run the jar with --latchkey.action=compromise --latchkey.all-keysets=true.");
    }
  }

  private void nameExposedSecrets(SealedFile file) {
    console.line(
        "The old master key still opens these secrets, and deleted ones, in Git's history. If it is compromised, change each at its issuer.");
    for (String path : new TreeSet<>(file.paths())) {
      console.line("  %s: %s", path, String.join(", ", new TreeSet<>(file.fields(path))));
    }
    if (file.paths().isEmpty()) {
      console.line("  (the file has no secret now)");
    }
    console.line(
        "Do not change a pepper, which is part of stored hashes, unless the application can use both values.");
  }

  private void requireNew(ProjectSealedFile sealed) {
    if (Files.exists(sealed.file())) {
      throw new LatchkeyException(
          "The %s exists, and has a master key".formatted(sealed.description()),
          "Nothing was written. To replace the key, run `%s`. If the key is lost, delete the file, repeat this command, and recover from a backup."
              .formatted(command("rekey")));
    }
  }

  /** The key in an existing file, if another application of the build has already got it. */
  private Optional<MasterKey> ofSibling(Path file) throws IOException {
    try {
      return Files.isRegularFile(file)
          ? MasterKeys.parse(TextFiles.read(file, "The key file " + file), "the file " + file)
              .first()
              .filter(key -> !siblingsWith(key.id()).isEmpty())
          : Optional.empty();
    } catch (LatchkeyException ex) {
      return Optional.empty(); // saving a new key then refuses to replace the file
    }
  }

  /** The applications with the same owner whose sealed file is for a key. */
  private List<Sibling> siblingsWith(String keyId) {
    String owner = Sibling.ownerIn(project.environment());
    return Sibling.of(project).stream()
        .filter(each -> each.owner().equals(owner))
        .filter(each -> each.sealedFile().filter(it -> it.keyId().equals(keyId)).isPresent())
        .toList();
  }

  private void save(MasterKey key, Path target, Changes changes) {
    if (siblingsWith(key.id()).isEmpty()) {
      changes.create(target, () -> key.save(target));
    }
  }

  private void report(MasterKey key, Path target) {
    if (!siblingsWith(key.id()).isEmpty()) {
      console.line("Using the shared master key %s in %s.", key.id(), target);
      return;
    }
    console.line("Wrote the master key %s to %s.", key.id(), target);
    console.line(
        "Save it in a password manager. If you lose it, only a backup recovers your data.");
  }

  private Path outsideProject() throws IOException {
    return PrivateFiles.outside(project, project.usersPath(keyFile), "--key-file", "file");
  }

  private String command(String name) {
    return project.advice().command("secret", name, "--key-file", keyFile);
  }

  private static boolean wrapsKeysets(ConfigurableEnvironment environment) {
    return StoreChoice.in(environment).kms().equals(SealedSettings.KMS);
  }
}
