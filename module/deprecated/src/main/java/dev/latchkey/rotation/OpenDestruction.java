package dev.latchkey.rotation;

import java.util.List;

/**
 * Explains why the destruction of a key is not complete, and how to complete it.
 *
 * @deprecated use {@link dev.latchkey.key.rotation.KeysetStatus.OpenDestruction}
 */
@Deprecated(since = "0.1")
public record OpenDestruction(String reason, String fix, List<String> commands) {

  public OpenDestruction {
    commands = List.copyOf(commands);
  }
}
