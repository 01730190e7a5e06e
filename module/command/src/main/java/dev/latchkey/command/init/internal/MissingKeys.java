package dev.latchkey.command.init.internal;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.latchkey.backup.internal.Recovery;
import dev.latchkey.command.internal.InvalidArgumentException;
import dev.latchkey.command.internal.PrivateFiles;
import dev.latchkey.command.internal.Project;
import dev.latchkey.command.internal.edit.Changes;
import dev.latchkey.command.internal.file.FileLimit;
import dev.latchkey.property.internal.TextFiles;
import dev.latchkey.sealed.internal.MasterKey;
import dev.latchkey.sealed.internal.MasterKeys;
import dev.latchkey.sealed.internal.SealedFileWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The key files that an environment lacks. A private key is saved before the resource that depends
 * on it, so a repeated run can derive that resource from the key.
 */
final class MissingKeys {

  private final Project project;
  private final List<String> diff = new ArrayList<>();
  private final Map<Path, Writing> missing = new LinkedHashMap<>();

  MissingKeys(Project project) {
    this.project = project;
  }

  void addSealedFile(String resource, Path key) throws IOException {
    if (lacks(resource)) {
      addPrivate(key, "the master key", file -> MasterKey.generate().save(file));
      addResource(
          resource,
          "the file for your encrypted secrets, which you commit",
          file -> SealedFileWriter.create(file, masterKeyIn(key)));
    }
  }

  void addBackupKey(String resource, Path key) throws IOException {
    if (lacks(resource)) {
      addPrivate(key, "the private key of backups", Recovery::generatePrivateKey);
      addResource(
          resource, "the public key of backups", file -> Recovery.derivePublicKey(key, file));
    }
  }

  void addCertificate(String resource, Path source) throws IOException {
    String text = new String(FileLimit.read(source), ISO_8859_1);
    if (!text.contains("-----BEGIN CERTIFICATE-----") || text.contains("PRIVATE KEY")) {
      throw new InvalidArgumentException(
          "Invalid --vault-ca: expected only certificates in " + source,
          "Name a PEM file with the certificate of the CA, and without a private key.");
    }
    addText(resource, "a copy of " + source, text);
  }

  /** Adds a resource, in whose text each character is one byte. */
  void addText(String resource, String content, String text) throws IOException {
    if (lacks(resource)) {
      addResource(resource, content, file -> Files.writeString(file, text, ISO_8859_1));
    }
  }

  List<String> diff() {
    return diff;
  }

  Set<Path> paths() {
    return missing.keySet();
  }

  void write(Changes changes) throws IOException {
    for (Map.Entry<Path, Writing> each : missing.entrySet()) {
      Path file = each.getKey();
      if (isEmpty(file)) {
        Files.delete(file);
      }
      changes.create(file, () -> each.getValue().to(file));
    }
  }

  private void addPrivate(Path key, String content, Writing writing) throws IOException {
    diff.add(PrivateFiles.outside(project, key, "--key-directory", "directory").toString());
    if (isAbsent(key)) {
      missing.put(key, writing);
      diff.add("      + " + content);
    } else {
      diff.add(
          "        exists, and becomes %s. If another application has this key, use --key-directory."
              .formatted(content));
    }
  }

  private void addResource(String name, String content, Writing writing) {
    missing.put(resource(name), writing);
    diff.addAll(List.of("src/main/resources/" + name, "      + " + content));
  }

  private boolean lacks(String resource) throws IOException {
    return isAbsent(resource(resource)) && !project.resources().wouldHide(resource);
  }

  private Path resource(String name) {
    return project.directory().resolve("src/main/resources").resolve(name);
  }

  private static MasterKey masterKeyIn(Path file) throws IOException {
    return MasterKeys.parse(TextFiles.read(file, "The key file " + file), "the file " + file)
        .first()
        .orElseThrow();
  }

  private static boolean isAbsent(Path file) throws IOException {
    return !Files.exists(file) || isEmpty(file);
  }

  /** An interrupted write leaves an empty file. */
  private static boolean isEmpty(Path file) throws IOException {
    return Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS) && Files.size(file) == 0;
  }

  @FunctionalInterface
  private interface Writing {
    void to(Path file) throws IOException;
  }
}
