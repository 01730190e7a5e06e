package dev.latchkey.pkcs11.internal;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class PinTests {

  @Test
  void doesNotQuoteAPinInPlaceOfItsFile() {
    assertThatThrownBy(Pin.in(Path.of("482913"))::read)
        .hasMessage("The PIN file in latchkey.kms.pkcs11.pin-file does not exist")
        .hasNoCause();
  }

  @Test
  void namesAMissingFileWhosePathIsAbsolute() {
    Path file = Path.of("/nowhere/pin");

    assertThatThrownBy(Pin.in(file)::read).hasMessageContaining(file.toString());
  }
}
