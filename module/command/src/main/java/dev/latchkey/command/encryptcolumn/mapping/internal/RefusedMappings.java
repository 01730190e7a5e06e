package dev.latchkey.command.encryptcolumn.mapping.internal;

import dev.latchkey.LatchkeyException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.core.env.Environment;

/** Finds the encrypted attributes of a compiled project that fail startup, without a database. */
public final class RefusedMappings {

  private RefusedMappings() {}

  public static List<LatchkeyException> in(Path project, Environment environment)
      throws IOException {
    return EncryptedAttributes.in(EncryptedAttributes.buildOutput(project), environment).stream()
        .flatMap(each -> Stream.ofNullable(each.declaration().mapping().refusal()))
        .toList();
  }
}
