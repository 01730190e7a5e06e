package dev.latchkey.maven;

import org.apache.maven.plugins.annotations.Mojo;

/** Shows the keysets of the project as the store has them. */
@Mojo(name = "status", requiresProject = false, threadSafe = true)
final class StatusMojo extends CommandMojo {

  StatusMojo() {
    super("status");
  }
}
