package dev.latchkey.proof.manual.streams;

import com.google.crypto.tink.StreamingAead;
import dev.latchkey.annotation.RotatingKey;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import org.springframework.stereotype.Component;

@Component
class Archives {

  @RotatingKey("archives")
  private StreamingAead aead;

  void encrypt(InputStream content, Path file, byte[] archiveId)
      throws IOException, GeneralSecurityException {
    try (OutputStream stored = Files.newOutputStream(file);
        OutputStream encrypting = aead.newEncryptingStream(stored, archiveId)) {
      content.transferTo(encrypting);
    }
  }

  void decrypt(Path file, OutputStream content, byte[] archiveId)
      throws IOException, GeneralSecurityException {
    try (InputStream stored = Files.newInputStream(file);
        InputStream decrypting = aead.newDecryptingStream(stored, archiveId)) {
      decrypting.transferTo(content);
    }
  }
}
