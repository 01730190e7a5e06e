package dev.latchkey.store.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.autoconfigure.secret.RotatingSecretAutoConfiguration;
import dev.latchkey.secret.SecretSource;
import dev.latchkey.secret.SecretValue;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

@ExtendWith(OutputCaptureExtension.class)
class ForgottenPrefixTests {

  private static final String SERVER = "latchkey.vault.uri=https://vault.example.org";

  private static final String WARNING =
      "$Unnamed answers vault@ references instead of the server at latchkey.vault.uri";

  private final ApplicationContextRunner runner =
      new ApplicationContextRunner()
          .withConfiguration(AutoConfigurations.of(RotatingSecretAutoConfiguration.class));

  @Test
  void warnsAtStartupWhenABeanTakesOverFromVault(CapturedOutput output) {
    runner
        .withPropertyValues(SERVER)
        .withBean(SecretSource.class, Unnamed::new)
        .run(context -> assertThat(output).containsOnlyOnce(WARNING));
  }

  @Test
  void warnsWhenTheBeanIsAProxy(CapturedOutput output) {
    runner
        .withPropertyValues(SERVER)
        .withBean(
            SecretSource.class, () -> (SecretSource) new ProxyFactory(new Unnamed()).getProxy())
        .run(context -> assertThat(output).containsOnlyOnce(WARNING));
  }

  @Test
  void isSilentWhenNoVaultIsConfigured(CapturedOutput output) {
    runner
        .withBean(SecretSource.class, Unnamed::new)
        .run(context -> assertThat(context).hasNotFailed());

    assertThat(output).doesNotContain("answers vault@");
  }

  @Test
  void isSilentWhenTheBeanNamesThePrefix(CapturedOutput output) {
    runner
        .withPropertyValues(SERVER)
        .withBean(SecretSource.class, Named::new)
        .run(context -> assertThat(context).hasNotFailed());

    assertThat(output).doesNotContain("answers vault@");
  }

  static class Unnamed implements SecretSource {

    @Override
    public Optional<SecretValue> read(String path, @Nullable String version) {
      return Optional.empty();
    }

    @Override
    public String description() {
      return "a source without secrets";
    }
  }

  static final class Named extends Unnamed {

    @Override
    public String prefix() {
      return "vault";
    }
  }
}
