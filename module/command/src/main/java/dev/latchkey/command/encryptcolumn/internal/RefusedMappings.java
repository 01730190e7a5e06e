package dev.latchkey.command.encryptcolumn.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.fields.internal.mapping.AttributeDescription;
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
    List<AttributeDescription> all =
        EncryptedAttributes.in(EncryptedAttributes.buildOutput(project), environment);
    return new RefusedMappings(
        all.stream().flatMap(each -> Stream.ofNullable(each.review().refusal())).toList(),
        all.stream()
            .filter(each -> each.review().refusal() == null && each.review().unexamined() != null)
            .map(AttributeDescription::name)
            .toList());
  }
}
