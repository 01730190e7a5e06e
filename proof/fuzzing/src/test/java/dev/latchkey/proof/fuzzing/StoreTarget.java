package dev.latchkey.proof.fuzzing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.crypto.tink.Aead;
import com.google.crypto.tink.subtle.AesGcmJce;
import com.google.crypto.tink.subtle.Bytes;
import com.google.crypto.tink.subtle.Hkdf;
import dev.latchkey.file.internal.FileStore;
import dev.latchkey.file.internal.Host;
import dev.latchkey.key.document.StoredDocument;
import dev.latchkey.secret.SecretValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Clock;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;

/** The file of the embedded store, its decrypted contents, and its key file. */
final class StoreTarget implements Target {

  private static final byte[] KEY = Base64.getEncoder().encode(Canary.bytes());

  private static final byte[] EMPTY = "{\"documents\":{},\"secrets\":{}}".getBytes(UTF_8);

  private final Path directory;
  private final Path key;
  private final Host host;
  private final byte[] header;
  private final Aead aead;

  StoreTarget(Path temporary) throws IOException, GeneralSecurityException {
    directory = temporary.resolve("store");
    key = temporary.resolve("key");
    host = new Host(Map.of(), temporary, Files.createDirectories(temporary.resolve("project")));
    String keyId = HexFormat.of().formatHex(derive("id", 8));
    header = "latchkey-store/1 0123456789abcdef 1 %s\n".formatted(keyId).getBytes(UTF_8);
    aead = new AesGcmJce(derive("store", 32));
    // creates both files with the permissions that it requires
    FileStore.open(directory, key, host, Clock.systemUTC()).close();
  }

  @Override
  public Map<String, Parser> parsers() {
    return Map.of(
        "file", content -> open(content, KEY),
        "contents", content -> open(encrypted(content), KEY),
        "key", content -> open(encrypted(EMPTY), content));
  }

  private boolean open(byte[] content, byte[] keyContent) throws IOException {
    Path file = directory.resolve("store");
    Files.write(file, content);
    Files.write(key, keyContent);
    try (FileStore store = FileStore.open(directory, key, host, Clock.systemUTC())) {
      Optional<StoredDocument> document = store.keysets().load(FixedKeyset.ID);
      document.ifPresent(each -> assertThat(each).hasNoNullFieldsOrProperties());
      for (String path : store.list("")) {
        store.secrets().read(path, null).ifPresent(StoreTarget::use);
      }
      return true;
    } finally {
      assertThat(Files.readAllBytes(file)).as("file after reading").isEqualTo(content);
    }
  }

  private static void use(SecretValue value) {
    assertThat(value.texts().keySet()).allMatch(value::has);
  }

  private byte[] encrypted(byte[] contents) throws GeneralSecurityException {
    return Bytes.concat(header, aead.encrypt(contents, header));
  }

  private static byte[] derive(String purpose, int size) throws GeneralSecurityException {
    byte[] info = ("latchkey file store 1: " + purpose).getBytes(UTF_8);
    return Hkdf.computeHkdf("HMACSHA256", Canary.bytes(), new byte[0], info, size);
  }
}
