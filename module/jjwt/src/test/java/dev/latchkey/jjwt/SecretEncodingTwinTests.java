package dev.latchkey.jjwt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.latchkey.imports.internal.format.SecretEncoding;
import io.jsonwebtoken.io.Decoders;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.xml.bind.DatatypeConverter;
import org.junit.jupiter.api.Test;

/** A secret has the bytes that the application's JJWT gives it. */
class SecretEncodingTwinTests {

  @Test
  void readsWhatTheStandardDecoderReads() {
    compare(SecretEncoding.BASE64, Decoders.BASE64::decode, secrets("+/"));
  }

  @Test
  void readsWhatTheDecoderForUrlsReads() {
    compare(
        SecretEncoding.BASE64,
        Decoders.BASE64URL::decode,
        secrets("-_").filter(text -> !SecretEncoding.dependsOnAlphabet(text)));
  }

  @Test
  void readsWhatTheLegacyDecoderReads() {
    compare(SecretEncoding.LEGACY_BASE64, DatatypeConverter::parseBase64Binary, secrets("+/-_"));
  }

  @Test
  void keepsValidBase64ForUrlsWhereTheDecodersDiffer() {
    assertThat(SecretEncoding.dependsOnAlphabet("-abcdef_")).isTrue();
    assertThat(SecretEncoding.BASE64.decode("-abcdef_"))
        .contains(Decoders.BASE64URL.decode("-abcdef_"));
    assertThat(SecretEncoding.BASE64.decode("abc!defg")).isEmpty();
  }

  private static void compare(
      SecretEncoding encoding, Function<String, byte[]> jjwt, Stream<String> secrets) {
    int accepted = 0;
    for (String secret : secrets.toList()) {
      if (catchThrowable(() -> assertThat(jjwt.apply(secret)).isNotEmpty()) == null) {
        accepted++;
        assertThat(encoding.decode(secret)).as(secret).contains(jjwt.apply(secret));
      }
    }
    assertThat(accepted).isGreaterThan(1000);
  }

  private static Stream<String> secrets(String symbols) {
    Random random = new Random(1);
    List<String> frames =
        List.of("", "", "", "=", "==", "=".repeat(22), "!", "\"", " ", "\n", "\r\n");
    List<String> alphabets =
        List.of("azAZ09", "azAZ09" + symbols, "azAZ09=", "azAZ09".repeat(9) + "!");
    return Stream.generate(
            () -> {
              String alphabet = alphabets.get(random.nextInt(alphabets.size()));
              StringBuilder text = new StringBuilder(frames.get(random.nextInt(frames.size())));
              random
                  .ints(4L + random.nextInt(100), 0, alphabet.length())
                  .forEach(i -> text.append(alphabet.charAt(i)));
              if (text.length() > 80
                  && Character.isLetter(text.charAt(0))
                  && random.nextBoolean()) {
                text.insert(76, "\r\n");
              }
              return text + frames.get(random.nextInt(frames.size()));
            })
        .limit(3000);
  }
}
