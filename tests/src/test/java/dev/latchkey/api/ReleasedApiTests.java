package dev.latchkey.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * Compares this build with the baseline of the last release. With {@code -Dapi.record}, it first
 * replaces the baseline with this build.
 */
class ReleasedApiTests {

  private static final Path BASELINE = Path.of("../compatibility/api.txt");

  /** Public types that the manual and the samples neither name nor need, with their members. */
  private static final Pattern OTHER_TYPES =
      Pattern.compile(
          """
          ^type\\ [a-z0-9.]+\\.(
            \\w+AutoConfiguration
            | RotationEndpoint | RotationEndpointJmxExtension | RotationEndpointWebExtension
            | RotationOperations | RotationDescriptor | SecretDescriptor | KeyAction
            | LatchkeyCommand | AuditCommand | MigrateCommand
            | BlindIndexes | FieldCiphers | ReencryptionSource | KeysetsInStore | StoredRun
            | ConditionalOnSecret | LatchkeyStoreProperties | SecretSources | LookupStatus
            | AbsentSecretException | VaultConnectionDetails
            | BaoCluster | TcpProxy | MutableClock | KeysetErasureContract
          )\\b""",
          Pattern.COMMENTS);

  /** Only Latchkey creates a status, so its records can gain components. */
  private static final Pattern CONSTRUCTORS_OF_STATUS =
      Pattern.compile("\\.(KeysetStatus|SecretStatus|CertificateDescriptor)(\\.\\w+)*#<init>");

  /** Public only because Latchkey calls them from another package. */
  private static final Pattern FOR_LATCHKEY = Pattern.compile("Exception#(withDetail|detailOf)\\(");

  @Test
  void offersWhatTheLastReleaseOffered() throws Exception {
    if (Boolean.getBoolean("api.record")) {
      Files.write(BASELINE, read(false).lines().stream().filter(ReleasedApiTests::isApi).toList());
    }

    Api release = Api.parse(Files.readAllLines(BASELINE));

    assertThat(release.lines()).isNotEmpty();
    assertThat(String.join("\n", read(true).breaksOf(release)))
        .as(
            "Breaking changes. If users gain from one, delete its line in %s, and write the step in the changelog",
            BASELINE)
        .isEmpty();
  }

  private static boolean isApi(String line) {
    return !OTHER_TYPES.matcher(line).find()
        && !CONSTRUCTORS_OF_STATUS.matcher(line).find()
        && !FOR_LATCHKEY.matcher(line).find();
  }

  private static Api read(boolean withForeignMembers) throws Exception {
    Api api = new Api();
    Signatures.addTo(api, Signatures.classPathOfProduct(), withForeignMembers);
    Names.addTo(api);
    return api;
  }
}
