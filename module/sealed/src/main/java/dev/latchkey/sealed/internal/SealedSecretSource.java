package dev.latchkey.sealed.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.secret.SecretSource;
import dev.latchkey.secret.SecretValue;
import dev.latchkey.store.internal.PutCommand;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.util.function.SingletonSupplier;

/**
 * Answers {@code vault@} references from a sealed file. It opens every line: otherwise a line with
 * a damaged name would count as an absent secret, and a fallback would apply.
 */
public final class SealedSecretSource implements SecretSource {

  private final String location;

  private final Supplier<String> text;

  private final Supplier<MasterKeys> keys;
  private final PutCommand put;

  private volatile @Nullable Opened opened;

  /** The secrets by path, and the text that they are from. */
  private record Opened(String text, Map<String, SecretValue> secrets) {}

  public SealedSecretSource(SealedFile file, MasterKeys keys) {
    this(file.location(), file::text, () -> keys, PutCommand.PLAIN);
  }

  private SealedSecretSource(
      String location, Supplier<String> text, Supplier<MasterKeys> keys, PutCommand put) {
    this.location = location;
    this.text = text;
    this.keys = keys;
    this.put = put;
  }

  /** The source of a location. Rotating secrets follow the changes of a {@code file:}. */
  public static SealedSecretSource at(String location, Supplier<MasterKeys> keys, PutCommand put) {
    SealedLocation file = new SealedLocation(location);
    Supplier<String> text = file::read;
    return new SealedSecretSource(
        location, file.isFile() ? text : SingletonSupplier.of(text)::obtain, keys, put);
  }

  @Override
  public void open() {
    Opened ignored = newest();
  }

  @Override
  public Optional<SecretValue> read(String path, @Nullable String version) {
    if (version != null) {
      throw new LatchkeyException(
          "%s has no version %s: the %s keeps no versions".formatted(path, version, description()),
          "Remove ?version. If you need both values, seal the older one as another field.");
    }
    Opened held = opened;
    return Optional.ofNullable((held != null ? held : newest()).secrets().get(path));
  }

  @Override
  public Optional<SecretValue> readNewest(String path) {
    return Optional.ofNullable(newest().secrets().get(path));
  }

  @Override
  public News check(String path, SecretValue held) {
    return readNewest(path).filter(now -> now.values().equals(held.values())).isPresent()
        ? News.UNCHANGED
        : News.CHANGED;
  }

  private synchronized Opened newest() {
    String now = text.get();
    Opened held = opened;
    if (held == null || !held.text().equals(now)) {
      SealedFile file = SealedFile.parse(now, location);
      Map<String, SecretValue> secrets = new HashMap<>();
      file.openAll(MasterKeys.readFor(file.subject(), file.keyId(), keys))
          .forEach((path, fields) -> secrets.put(path, SecretValue.keyValue(path, fields, 0)));
      held = new Opened(now, secrets);
      opened = held;
    }
    return held;
  }

  @Override
  public Optional<String> howToWrite(String path, String field, boolean isFirst) {
    return Optional.of("Seal it: `%s`.".formatted(put.line(path, field)));
  }

  @Override
  public Optional<String> howToGenerate(String path, String field) {
    return Optional.of(
        "Seal a random value: `openssl rand -hex 32 | %s`.".formatted(put.line(path, field)));
  }

  @Override
  public boolean mayLease(String path) {
    return false;
  }

  @Override
  public String description() {
    return "sealed file " + location;
  }
}
