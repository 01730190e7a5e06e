package dev.latchkey.awskms;

import dev.latchkey.awskms.internal.AwsKeyEncryptionKeys;
import dev.latchkey.awskms.internal.AwsKms;
import dev.latchkey.awskms.internal.AwsKmsPolicies;
import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.store.KmsProvider;
import dev.latchkey.store.StoreContext;
import dev.latchkey.store.StorePolicies;
import java.util.Optional;
import software.amazon.awssdk.services.kms.KmsClient;

/** Wraps keysets, and signs, with AWS KMS. */
final class AwsKmsProvider implements KmsProvider {

  @Override
  public String type() {
    return AwsKeyEncryptionKeys.TYPE;
  }

  @Override
  public KeyEncryptionKeys open(StoreContext context) {
    AwsKmsProperties properties = properties(context);
    return new AwsKeyEncryptionKeys(
        connect(properties, context)::client,
        properties.keyId(),
        properties.sharedKey(),
        context.clock());
  }

  @Override
  public StorePolicies policies(StoreContext context) {
    AwsKmsProperties properties = properties(context);
    return new AwsKmsPolicies(connect(properties, context), properties.keyId());
  }

  private static AwsKmsProperties properties(StoreContext context) {
    return context.bind(AwsKmsProperties.PREFIX, AwsKmsProperties.class);
  }

  private static AwsKms connect(AwsKmsProperties properties, StoreContext context) {
    return context.connect(
        AwsKms.class,
        () ->
            new AwsKms(
                context.registered(KmsClient.class),
                properties.effectiveRegion(),
                Optional.ofNullable(properties.endpoint())));
  }
}
