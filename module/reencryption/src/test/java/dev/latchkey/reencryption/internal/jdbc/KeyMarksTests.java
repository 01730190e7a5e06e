package dev.latchkey.reencryption.internal.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class KeyMarksTests {

  private final Random random = new Random(1);

  @Test
  void findsEachEncodingOfAKeyAndNoneOfItsNeighbors() {
    for (int round = 0; round < 500; round++) {
      byte[] output = new byte[KeyMarks.SHORTEST + random.nextInt(9)];
      random.nextBytes(output);
      output[0] = 1;
      KeyMarks marks = new KeyMarks(HexFormat.of().formatHex(output, 0, 5));
      byte[] neighbor = output.clone();
      neighbor[random.nextInt(5)] ^= (byte) (1 << random.nextInt(8));

      assertThat(marks.areIn(output)).isTrue();
      assertThat(marks.areIn(neighbor)).isFalse();
      assertThat(texts(output)).allMatch(marks::areIn).allMatch(it -> isCandidate(it, marks));
      assertThat(texts(neighbor)).noneMatch(marks::areIn);
    }
  }

  private static boolean isCandidate(String text, KeyMarks marks) {
    return marks.patterns().stream()
        .anyMatch(it -> text.matches(it.replace("%", ".*").replace('_', '.')));
  }

  private static List<String> texts(byte[] output) {
    String base64 = Base64.getEncoder().encodeToString(output);
    String hex = HexFormat.of().formatHex(output);
    return List.of(
        base64,
        Base64.getUrlEncoder().withoutPadding().encodeToString(output),
        hex,
        "0x" + HexFormat.of().withUpperCase().formatHex(output),
        "(1,lk:" + base64 + ")",
        "{\"iban\": \"lk:" + base64.replace("/", "\\/") + "\"}",
        "{\"iban\": \"\\\\x" + hex + "\"}",
        "{\"iban\": \"base64:type15:" + base64 + "\"}");
  }
}
