package dev.latchkey.command.internal.shell;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.latchkey.test.internal.machine.Machine;
import dev.latchkey.vault.internal.shell.Variable;
import java.util.List;
import org.junit.jupiter.api.Test;

class ShellTlsTests {

  @Test
  void refusesAnEndlessFileOfAuthorities() {
    Machine.requireUnix("/dev/zero");
    List<Variable> variables = List.of(new Variable("VAULT_CACERT", "/dev/zero"));

    assertThatThrownBy(() -> ShellTls.authoritiesIn(variables))
        .hasMessageContaining("/dev/zero is larger than 5 MiB");
  }
}
