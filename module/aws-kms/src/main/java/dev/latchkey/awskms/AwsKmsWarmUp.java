package dev.latchkey.awskms;

import dev.latchkey.awskms.internal.AwsKeyEncryptionKeys;
import dev.latchkey.awskms.internal.AwsKms;
import dev.latchkey.property.internal.EffectiveProperty;
import dev.latchkey.warmup.internal.WarmUp;
import org.springframework.core.env.Environment;

/** Loads the AWS SDK if the application uses AWS KMS, or a placeholder may select it. */
final class AwsKmsWarmUp implements WarmUp {

  @Override
  public boolean isUseful(Environment environment) {
    return EffectiveProperty.find("latchkey.kms.type", environment)
        .map(each -> each.getValue().toString())
        .filter(type -> type.equalsIgnoreCase(AwsKeyEncryptionKeys.TYPE) || type.contains("${"))
        .isPresent();
  }

  @Override
  public void run() {
    AwsKms.load();
  }
}
