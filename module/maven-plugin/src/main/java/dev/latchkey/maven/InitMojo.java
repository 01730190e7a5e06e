package dev.latchkey.maven;

import java.util.List;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;

/** Sets up the profile of one environment: its owner, store and keys. */
@Mojo(name = "init", threadSafe = true)
final class InitMojo extends CommandMojo {

  /** Whether to create the keys and to change the files, instead of showing the changes. */
  @Parameter(property = "apply")
  private boolean apply;

  InitMojo() {
    super("init");
  }

  @Override
  List<String> options() {
    return apply ? List.of("--apply") : List.of();
  }

  /** A library can have configuration files too, but must not get keys of its own. */
  @Override
  boolean serves(Reactor modules) {
    if (once(modules::configuredLibraries).contains(modules.current())) {
      modules.printLibrary("It needs no store and no keys of its own.");
      return false;
    }
    return super.serves(modules);
  }
}
