package dev.latchkey.jpa.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.lang.reflect.Method;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.data.jpa.test.autoconfigure.DataJpaTest;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.util.ReflectionUtils;

/** The property gives this class a context of its own, whose startup is in the output. */
@ExtendWith(OutputCaptureExtension.class)
@DataJpaTest(properties = "spring.application.name=refusals", showSql = false)
class RefusedQueriesTests {

  @Autowired Customers customers;

  @Test
  void areNamedAtStartupAndLoggedOnce(CapturedOutput output) {
    Stream<String> warned =
        Pattern.compile("The repository method (\\w+) of Customer will fail")
            .matcher(output.getAll())
            .results()
            .map(found -> found.group(1));
    Stream<String> failing =
        Stream.of(Customers.class.getDeclaredMethods()).filter(this::fails).map(Method::getName);

    assertThat(warned).isNotEmpty().containsExactlyInAnyOrderElementsOf(failing.toList());
    assertThat(output).containsOnlyOnce("A query is refused. Customer.iban is encrypted");
  }

  private boolean fails(Method method) {
    ReflectionUtils.makeAccessible(method);
    return catchThrowable(() -> method.invoke(customers, "DE02")) != null;
  }
}
