package dev.latchkey.releases.tokens;

import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;
import org.springframework.context.ConfigurableApplicationContext;
import tools.jackson.databind.json.JsonMapper;

/** Imports token keys with a release, and saves a token of each keyset. */
public final class TokenKeysRecording {

  private TokenKeysRecording() {}

  /** Takes a step, which it ignores, the directory of the recording, and the store's properties. */
  public static void main(String[] arguments) throws Exception {
    Map<String, Object> imports =
        Map.of(
            "old.secret", "A secret of the tests, which is longer than the template's keys!",
            "old.rsa", privateKey("RSA", 2048),
            "old.ec", privateKey("EC", 256),
            "latchkey.keysets.secret.import-from", "property:old.secret",
            "latchkey.keysets.secret.import-encoding", "text",
            "latchkey.keysets.unnamed.import-from", "property:old.rsa",
            "latchkey.keysets.named.import-from", "property:old.ec",
            "latchkey.keysets.named.import-kid", "login-2020");
    try (ConfigurableApplicationContext application =
        TokenKeysApplication.start(imports, arguments)) {
      Map<String, String> tokens = new TreeMap<>();
      for (String keyset : TokenKeysApplication.KEYSETS) {
        tokens.put(keyset, TokenKeysApplication.sign(application, keyset));
      }
      JsonMapper.shared()
          .writerWithDefaultPrettyPrinter()
          .writeValue(Path.of(arguments[1], "tokens.json"), tokens);
    }
  }

  private static String privateKey(String algorithm, int bits) throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
    generator.initialize(bits);
    return Base64.getEncoder()
        .encodeToString(generator.generateKeyPair().getPrivate().getEncoded());
  }
}
