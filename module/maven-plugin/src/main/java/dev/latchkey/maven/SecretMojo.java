package dev.latchkey.maven;

import org.apache.maven.plugins.annotations.Mojo;

/** Reads and writes secrets in Vault, a sealed file or the embedded store. */
@Mojo(name = "secret", requiresProject = false, threadSafe = true)
final class SecretMojo extends CommandMojo {

  SecretMojo() {
    super("secret");
  }
}
