package dev.latchkey.awskms.internal;

import dev.latchkey.key.KeysetAccess;
import dev.latchkey.key.KeysetId;
import dev.latchkey.store.StorePolicies;
import dev.latchkey.store.StorePolicies.Access;
import dev.latchkey.store.StorePolicies.Keyset;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Renders the IAM policies of an application.
 *
 * @param keyId ID, ARN or alias of the keys, with placeholders for owner and keyset
 * @since 0.1
 */
public record AwsKmsPolicies(AwsKms kms, String keyId) implements StorePolicies {

  @Override
  public Map<String, String> texts(Access access) {
    String region = kms.client().serviceClientConfiguration().region().id();
    IamPolicy policy = new IamPolicy(new KmsKeyName(keyId), region);
    List<KeysetId> own = with(KeysetAccess.OWN, access);
    List<KeysetId> read = with(KeysetAccess.READ, access);
    Map<String, String> texts = new LinkedHashMap<>();
    if (!own.isEmpty() || !read.isEmpty()) {
      List<KeysetId> signing =
          access.keysets().stream()
              .filter(it -> it.access().owns() && it.signsInKms() != null)
              .map(Keyset::id)
              .toList();
      texts.put("application", policy.text(own, read, signing));
    }
    if (!own.isEmpty()) {
      texts.put("consumer", policy.text(List.of(), own));
    }
    return texts;
  }

  private static List<KeysetId> with(KeysetAccess wanted, Access access) {
    return access.keysets().stream().filter(it -> it.access() == wanted).map(Keyset::id).toList();
  }
}
