package dev.latchkey.maven;

import org.apache.maven.plugins.annotations.Mojo;

/** Creates the key pair for backups, and recovers keysets and secrets. */
@Mojo(name = "backup", requiresProject = false, threadSafe = true)
final class BackupMojo extends CommandMojo {

  BackupMojo() {
    super("backup");
  }
}
