package dev.latchkey.test.internal.software;

import dev.latchkey.test.internal.process.OtherVault;
import java.nio.file.Path;
import java.util.Optional;

/** Replaces OpenBao if the system property {@code latchkey.test.server} is {@code hashicorp}. */
public final class HashiCorpVault implements OtherVault {

  @Override
  public Optional<Path> binary() {
    return "hashicorp".equals(System.getProperty("latchkey.test.server"))
        ? Optional.of(Software.fromCondaForge("vault", "vault=2.0.1").program("vault"))
        : Optional.empty();
  }
}
