package dev.latchkey.backup.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.latchkey.LatchkeyException;
import dev.latchkey.follow.internal.Followers;
import dev.latchkey.key.document.internal.Backup;
import dev.latchkey.secret.SecretReference;
import dev.latchkey.secret.SecretSource;
import dev.latchkey.secret.internal.SecretLookups;
import dev.latchkey.secret.rotating.internal.RotatingSecretDefinition;
import dev.latchkey.secret.rotating.internal.RotatingSecrets;
import dev.latchkey.test.internal.RecordingSecretSource;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SavedSecretsTests {

  private final SecretSource file =
      new SavedSecrets(
          new RecordingSecretSource().with("secret/shop", "key", "c4nary"),
          new Backup(Instant.EPOCH, null, List.of(), Map.of(), Map.of(), List.of()));

  private final SecretLookups lookups =
      new SecretLookups(file, new SecureRandom(), Clock.systemUTC());

  @ParameterizedTest
  @ValueSource(
      strings = {"other#key", "shop#other", "shop?version=1#key", "shop?generate=32#other"})
  void blamesTheFileWhenItLacksWhatALookupNeeds(String reference) {
    assertThat(lackedBy("vault@secret/" + reference)).hasSize(1);
  }

  @Test
  void blamesTheFileWhenItLacksARotatingSecret() {
    SecretReference path = SecretReference.parsePath("vault@secret/other");
    Duration never = Duration.ofDays(1);
    try (RotatingSecrets secrets =
        new RotatingSecrets(
            List.of(new RotatingSecretDefinition("db", path, Duration.ZERO, never)),
            _ -> file,
            never,
            new Followers(Clock.systemUTC()),
            Clock.systemUTC(),
            _ -> {})) {
      assertThat(SavedSecrets.lackedIn(catchThrowable(() -> secrets.at(path).current())))
          .singleElement()
          .asString()
          .contains("The file lacks a secret", "secret/other");
    }
  }

  @Test
  void doesNotBlameTheFileForOtherFailures() {
    assertThat(lackedBy("dir@other#key")).isEmpty();
    assertThat(SavedSecrets.lackedIn(new LatchkeyException("Invalid " + file.description(), "")))
        .isEmpty();
  }

  private List<String> lackedBy(String reference) {
    return SavedSecrets.lackedIn(
        catchThrowable(() -> lookups.get(SecretReference.parse(reference))));
  }
}
