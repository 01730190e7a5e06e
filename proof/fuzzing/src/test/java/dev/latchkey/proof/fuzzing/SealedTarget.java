package dev.latchkey.proof.fuzzing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.property.internal.TextFiles;
import dev.latchkey.sealed.internal.MasterKeys;
import dev.latchkey.sealed.internal.SealedFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;

/** A sealed file, the file of its master keys, and a value to seal. */
final class SealedTarget implements Target {

  private final MasterKeys keys =
      MasterKeys.parse("lkm1_e53191dd_" + HexFormat.of().formatHex(Canary.bytes()), "the target");

  private final SealedFile empty =
      SealedFile.parse("latchkey-sealed-1 v9+A3Gar52jbZ0VJceOIPj7w8amF+pOouGm/De99o3w=", "f");

  @Override
  public Map<String, Parser> parsers() {
    return Map.of(
        "file", content -> adds(SealedFile.parse(text(content), "f"), Canary.TEXT),
        "value", content -> adds(empty, text(content)),
        "keys", content -> empty.isOpenedBy(MasterKeys.parse(text(content), "the file")));
  }

  private boolean adds(SealedFile file, String value) {
    SealedFile changed = file.with("secret/added", Map.of("x", value));
    Map<String, Map<String, String>> expected = new HashMap<>(file.openAll(keys));
    expected.put("secret/added", Map.of("x", value));
    assertThat(changed.openAll(keys)).isEqualTo(expected);
    assertThat(changed.text().lines()).containsSubsequence(file.text().lines().toList());
    return true;
  }

  private static String text(byte[] content) throws IOException {
    return TextFiles.read(new ByteArrayInputStream(content), "The input");
  }
}
