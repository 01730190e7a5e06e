package dev.latchkey.backup.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.internal.UserPaths;
import dev.latchkey.key.document.internal.BackupKey;
import dev.latchkey.property.internal.EffectiveProperty;
import dev.latchkey.property.internal.TextFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.util.StringUtils;

/**
 * Backup files of keysets and secrets.
 *
 * @param publicKey Location of the public key with which the action 'backup' encrypts its file, as
 *     'classpath:PATH' or 'file:PATH'. Create the key with './latchkeyw backup keygen'. If set, the
 *     status reports keys that are not in the last backup.
 */
@ConfigurationProperties("latchkey.backup")
public record BackupProperties(@Nullable String publicKey) {

  public static final String PUBLIC_KEY = "latchkey.backup.public-key";

  /**
   * Reads the public key, if one is configured. Like Latchkey's other properties, it cannot come
   * from a secret, whose writer could then choose who reads the keys.
   */
  public static Optional<BackupKey> recipient(Environment environment) {
    return Optional.ofNullable(
            Binder.get(environment)
                .bindOrCreate("latchkey.backup", BackupProperties.class)
                .publicKey())
        .filter(StringUtils::hasText)
        .map(
            location ->
                read(
                    location.strip(),
                    EffectiveProperty.withOrigin(PUBLIC_KEY, PUBLIC_KEY, environment)));
  }

  private static BackupKey read(String location, String property) {
    if (!location.startsWith("classpath:") && !location.startsWith("file:")) {
      throw new LatchkeyException(
          "Invalid %s: expected classpath:PATH or file:PATH".formatted(property),
          "Name the public key that `latchkey backup keygen` wrote, such as classpath:backup-key.json.");
    }
    String source = "%s in %s".formatted(location, property);
    try (InputStream stream =
        location.startsWith("file:~")
            ? Files.newInputStream(UserPaths.of(location))
            : new DefaultResourceLoader().getResource(location).getInputStream()) {
      return BackupKey.parsePublic(TextFiles.read(stream, source), source);
    } catch (IOException ex) {
      throw new LatchkeyException(
          "Cannot read " + source,
          "Correct the path, or create the key with `latchkey backup keygen`.",
          ex);
    }
  }
}
