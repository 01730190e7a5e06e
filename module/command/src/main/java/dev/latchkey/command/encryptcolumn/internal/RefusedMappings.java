package dev.latchkey.command.encryptcolumn.internal;

import dev.latchkey.LatchkeyException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.core.env.Environment;

/**
 * The encrypted attributes of a compiled project that fail startup, found without a database.
 *
 * @param unexamined the names of the attributes that only startup can check
 */
public record RefusedMappings(List<LatchkeyException> refusals, List<String> unexamined) {

  public static RefusedMappings in(Path project, Environment environment) throws IOException {
    List<Declaration> all =
        EncryptedAttributes.in(EncryptedAttributes.buildOutput(project), environment).stream()
            .map(each -> each.declaration())
            .toList();
    return new RefusedMappings(
        all.stream().flatMap(each -> Stream.ofNullable(each.mapping().refusal())).toList(),
        all.stream()
            .filter(each -> each.mapping().refusal() == null && each.mapping().unexamined() != null)
            .map(Declaration::name)
            .toList());
  }
}
