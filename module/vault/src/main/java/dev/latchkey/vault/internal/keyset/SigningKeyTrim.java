package dev.latchkey.vault.internal.keyset;

import dev.latchkey.internal.problem.Text;
import dev.latchkey.key.SigningKey;
import dev.latchkey.key.document.Erased;
import dev.latchkey.key.document.OperatorNeededException;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Destroys a version of a Transit key that signs. Only a trim is final, and it removes all older
 * versions too. That is harmless for keys that no longer sign, since the keyset has their public
 * keys.
 */
record SigningKeyTrim(TransitSigningKey key) {

  Erased destroy(SigningKey doomed, List<SigningKey> needed) {
    SigningKeyVersions before = key.read();
    if (before.find(doomed).isEmpty()) {
      return verified(doomed, before);
    }
    int version = key.version(doomed.reference());
    List<SigningKey> older =
        needed.stream()
            .filter(it -> before.find(it).isPresent() && key.version(it.reference()) <= version)
            .toList();
    if (!older.isEmpty()) {
      throw new OperatorNeededException(
          "a trim of %s would also remove %s, which may still sign".formatted(doomed, older),
          "If that key is active, rotate the keyset. Latchkey then waits until no instance can"
              + " still use it.");
    }
    OperatorStep.performAll(steps(version + 1, before), key.connection());
    return verified(doomed, key.read());
  }

  private List<Change> steps(int first, SigningKeyVersions before) {
    TransitVersions versions = new TransitVersions(key.connection(), key.path());
    int minimum = Math.max(first, before.firstEnabled());
    Text path = Text.detail(key.path(), "the signing key");
    return List.of(
        new Change(
            () -> key.read().latest() >= first,
            versions::rotate,
            versions.commandToRotate(),
            Text.of("%s must have a %s", path, Text.detail("version " + first, "newer version"))),
        new Change(
            () -> isRaised(key.read(), first),
            () -> versions.raiseMinimum(minimum),
            versions.commandToRaiseMinimum(minimum),
            Text.of(
                "the minimum version of %s must be %s",
                path, Text.detail(Integer.toString(minimum), "raised"))),
        new Change(
            () -> key.read().firstAvailable() >= first,
            () -> versions.trim(first),
            versions.command("/trim min_available_version=" + first),
            Text.of("%s must be trimmed%s", path, Text.detail(" to version " + first, ""))));
  }

  private static boolean isRaised(SigningKeyVersions versions, int first) {
    return versions.number("min_decryption_version") >= first
        && versions.number("min_encryption_version") >= first;
  }

  private Erased verified(SigningKey doomed, SigningKeyVersions now) {
    int version = key.version(doomed.reference());
    List<String> copies = key.connection().copies();
    if (version == 0) {
      return new Erased(
          List.of("%s: not a version of %s.".formatted(doomed, key.path())),
          List.of("the KMS that held %s, which this application no longer uses".formatted(doomed)));
    }
    if (!now.exists() || version >= now.firstAvailable()) {
      return new Erased(
          List.of(
              "%s: the server does not have this key, since the Transit key was deleted or restored."
                  .formatted(doomed)),
          and(
              copies,
              "exports: it is unknown whether the key could be exported before it was lost"));
    }
    String trimmed =
        "%s: trimmed; no version before %s is available.".formatted(doomed, now.firstAvailable());
    return now.isExportable()
        ? new Erased(
            List.of(
                trimmed, "%s is exportable, or allows plaintext backups.".formatted(key.path())),
            and(copies, "exports and plaintext backups of the Transit key"))
        : new Erased(
            List.of(
                trimmed,
                "%s is not exportable, and allows no plaintext backup.".formatted(key.path())),
            copies);
  }

  private static List<String> and(List<String> copies, String more) {
    return Stream.concat(copies.stream(), Stream.of(more)).toList();
  }

  private record Change(
      BooleanSupplier check, BooleanSupplier change, String command, Text requirement)
      implements OperatorStep {

    @Override
    public boolean isDone() {
      return check.getAsBoolean();
    }

    @Override
    public boolean attempt() {
      return change.getAsBoolean();
    }
  }
}
