package dev.latchkey.docs;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A newcomer who searches for a behavior finds what decides it within four files. */
class SearchTests {

  private static final Search SEARCH = Search.in(Voice.files(Page.ROOT));

  @ParameterizedTest
  @CsvSource({
    "when may a spare be promoted,              RotationPlanner.java",
    "denied lease renewal,                      rotation.md",
    "which properties are masked,               SecretProperties.java",
    "JWK set cache header,                      ServletJwkSetConfiguration.java",
    "who retires pool connections,              RotatingPool.java",
    "compromised key rejected,                  RotationPolicy.java",
    "lost check-and-set conflict,               WriteConflictException.java",
    "stale standby,                             ReadProofs.java",
    "key file mode,                             KeyFile.java",
    "phantom keyset environment variable,       ConfiguredNames.java",
    "who revokes an old lease,                  Leases.java",
    "when is a secret read first,               RotatingSecrets.java"
  })
  void findsTheAnswerWithinFourFiles(String words, String answer) {
    assertThat(SEARCH.find(words, 4))
        .as("if it is missing, use the words of the search in the Javadoc of %s", answer)
        .contains(answer);
  }
}
