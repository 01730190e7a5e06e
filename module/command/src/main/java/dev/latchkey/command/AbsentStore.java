package dev.latchkey.command;

import dev.latchkey.secret.SecretSource;
import dev.latchkey.secret.SecretValue;
import dev.latchkey.secret.internal.IssuedCredentials;
import dev.latchkey.store.internal.PutCommand;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Answers for an embedded store that does not exist yet, and therefore has no secret. */
record AbsentStore(PutCommand put) implements SecretSource {

  @Override
  public Optional<SecretValue> read(String path, @Nullable String version) {
    return Optional.empty();
  }

  @Override
  public boolean mayWrite(String path) {
    return IssuedCredentials.howToGet(path).isEmpty();
  }

  @Override
  public Optional<String> howToWrite(String path, String field, boolean isFirst) {
    return IssuedCredentials.howToGet(path).or(() -> Optional.of(put.advice(path, field)));
  }

  @Override
  public String description() {
    return "embedded store";
  }
}
