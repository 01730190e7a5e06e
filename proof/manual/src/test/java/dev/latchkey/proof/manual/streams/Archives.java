package dev.latchkey.proof.manual.streams;

import com.google.crypto.tink.StreamingAead;
import dev.latchkey.annotation.RotatingKey;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.UUID;
import org.springframework.stereotype.Component;

@Component
class Archives {

  @RotatingKey("archives")
  private StreamingAead aead;

  void encrypt(InputStream content, Path file, byte[] archiveId)
      throws IOException, GeneralSecurityException {
    Path temporary = file.resolveSibling(UUID.randomUUID() + ".tmp");
    try {
      try (OutputStream stored = Files.newOutputStream(temporary);
          OutputStream encrypting = aead.newEncryptingStream(stored, archiveId)) {
        content.transferTo(encrypting);
      }
      Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(temporary);
    }
  }

  void decrypt(Path file, OutputStream content, byte[] archiveId)
      throws IOException, GeneralSecurityException {
    try (InputStream stored = Files.newInputStream(file);
        InputStream decrypting = aead.newDecryptingStream(stored, archiveId)) {
      decrypting.transferTo(content);
    }
  }

  byte[] readRange(Path file, long offset, int length, byte[] archiveId)
      throws IOException, GeneralSecurityException {
    try (SeekableByteChannel stored = Files.newByteChannel(file);
        SeekableByteChannel decrypting = aead.newSeekableDecryptingChannel(stored, archiveId)) {
      decrypting.position(offset);
      ByteBuffer range = ByteBuffer.allocate(length);
      while (range.hasRemaining() && decrypting.read(range) >= 0) {}
      return Arrays.copyOf(range.array(), range.position());
    }
  }
}
