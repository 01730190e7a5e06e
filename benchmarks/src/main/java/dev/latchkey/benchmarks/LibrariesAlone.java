package dev.latchkey.benchmarks;

import com.google.crypto.tink.Aead;
import com.google.crypto.tink.InsecureSecretKeyAccess;
import com.google.crypto.tink.KeysetHandle;
import com.google.crypto.tink.RegistryConfiguration;
import com.google.crypto.tink.SecretKeyAccess;
import com.google.crypto.tink.TinkProtoKeysetFormat;
import com.google.crypto.tink.aead.AeadWrapper;
import com.google.crypto.tink.aead.AesGcmKeyManager;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.Provider;
import java.security.Security;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import org.springframework.core.env.SimpleCommandLinePropertySource;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.kms.KmsClient;
import software.amazon.awssdk.services.secretsmanager.SecretsManagerClient;

/**
 * Does the least that an application needs from Tink, the AWS SDK and SunPKCS11, without Latchkey
 * and in the background from the first moment. What that adds to startup is the libraries' share.
 */
final class LibrariesAlone {

  private LibrariesAlone() {}

  /**
   * Starts what the arguments ask for.
   *
   * @return waits for its end
   */
  static Callable<?> start(String[] arguments) {
    SimpleCommandLinePropertySource options = new SimpleCommandLinePropertySource(arguments);
    String endpoint = options.getProperty("alone.endpoint");
    String secrets = options.getProperty("alone.secrets");
    String library = options.getProperty("alone.library");
    String pinFile = options.getProperty("alone.pin-file");
    if (library != null && pinFile != null) {
      return inBackground(() -> Keys.withHsm(library, Path.of(pinFile)));
    }
    if (endpoint == null) {
      return () -> true;
    }
    return secrets == null
        ? inBackground(() -> Keys.withKms(URI.create(endpoint)))
        : inBackground(
            Executors.callable(
                () -> Secrets.read(URI.create(endpoint), Integer.parseInt(secrets))));
  }

  private static Callable<?> inBackground(Callable<?> work) {
    FutureTask<?> task = new FutureTask<>(work);
    new Thread(task).start();
    return task::get;
  }

  /** A class of its own, so that applications without Tink never load it. */
  private static final class Keys {

    /** Only logs in: an application would also have to unwrap a key. */
    static byte[] withHsm(String library, Path pinFile)
        throws GeneralSecurityException, IOException {
      Provider provider =
          Security.getProvider("SunPKCS11")
              .configure("--name = alone\nlibrary = \"%s\"\nslotListIndex = 0".formatted(library));
      KeyStore.getInstance("PKCS11", provider)
          .load(null, Files.readString(pinFile).strip().toCharArray());
      return encrypt();
    }

    static byte[] withKms(URI endpoint) throws GeneralSecurityException {
      try (KmsClient kms =
          KmsClient.builder()
              .httpClientBuilder(UrlConnectionHttpClient.builder())
              .region(Region.EU_WEST_1)
              .endpointOverride(endpoint)
              .build()) {
        kms.generateDataKey(it -> it.keyId(StartUp.KMS_KEY).numberOfBytes(32));
      }
      return encrypt();
    }

    private static byte[] encrypt() throws GeneralSecurityException {
      AeadWrapper.register();
      AesGcmKeyManager.register(true);
      SecretKeyAccess access = InsecureSecretKeyAccess.get();
      KeysetHandle created = KeysetHandle.generateNew(AesGcmKeyManager.aes256GcmTemplate());
      return TinkProtoKeysetFormat.parseKeyset(
              TinkProtoKeysetFormat.serializeKeyset(created, access), access)
          .getPrimitive(RegistryConfiguration.get(), Aead.class)
          .encrypt(new byte[1], new byte[0]);
    }
  }

  private static final class Secrets {

    static void read(URI endpoint, int count) {
      try (SecretsManagerClient manager =
          SecretsManagerClient.builder()
              .httpClientBuilder(UrlConnectionHttpClient.builder())
              .region(Region.EU_WEST_1)
              .endpointOverride(endpoint)
              .build()) {
        for (int i = 0; i < count; i++) {
          String name = "path" + i;
          manager.getSecretValue(it -> it.secretId(name));
        }
      }
    }
  }
}
