package dev.latchkey.docs.aws;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.test.internal.FixedSecret;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;

class VaultAwsCredentialsTests {

  @Test
  void givesTheSessionTokenWithItsKeys() {
    FixedSecret secret =
        new FixedSecret(Map.of("access_key", "id", "secret_key", "key", "session_token", "token"));

    AwsCredentials credentials = new VaultAwsCredentials(secret).resolveCredentials();

    assertThat(credentials).isEqualTo(AwsSessionCredentials.create("id", "key", "token"));
  }

  @Test
  void pageShowsTheTestedClass() throws IOException {
    String source =
        Files.readString(Path.of("src/test/java/dev/latchkey/docs/aws/VaultAwsCredentials.java"));

    assertThat(Files.readString(Path.of("../samples/recipes/README.md")))
        .contains(source.substring(source.indexOf("import")));
  }
}
