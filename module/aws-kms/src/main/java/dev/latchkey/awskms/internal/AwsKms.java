package dev.latchkey.awskms.internal;

import dev.latchkey.aws.internal.AwsClients;
import dev.latchkey.aws.internal.AwsConnection;
import dev.latchkey.aws.internal.AwsService;
import java.net.URI;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.kms.KmsClient;

/** The application's one client of AWS KMS. */
public final class AwsKms extends AwsConnection<KmsClient> {

  static final AwsService SERVICE = new AwsService("AWS KMS", "kms", "latchkey.kms.aws");

  /**
   * @param given the application's own client, or null
   * @param region region, or empty for the SDK's default
   * @param endpoint address instead of that of the region
   */
  public AwsKms(@Nullable KmsClient given, Optional<String> region, Optional<URI> endpoint) {
    super(KmsClient.class, given, () -> create(region, endpoint));
  }

  /** Creates a client. */
  public static KmsClient create(Optional<String> region, Optional<URI> endpoint) {
    return AwsClients.create(SERVICE, KmsClient.builder(), region, endpoint);
  }
}
