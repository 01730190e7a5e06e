package dev.latchkey.test;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Gives a Spring test keys and secrets from memory, whichever store the application uses, and a
 * {@link LatchkeyTester} that rotates them. Add it to any Spring test: it needs no
 * auto-configuration.
 *
 * <pre class="code">
 * &#064;SpringBootTest
 * &#064;LatchkeyTest(secrets = "vault@secret/payments#api-key=test")
 * class PaymentServiceTests {
 *
 *   &#064;Autowired LatchkeyTester latchkey;
 * }
 * </pre>
 *
 * <p>If the test itself configures a server, the context does not load.
 *
 * @since 0.1
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Inherited
public @interface LatchkeyTest {

  /**
   * The secrets that exist when the application starts, each as a reference to a field, and its
   * value: {@code vault@secret/payments#api-key=test}.
   */
  String[] secrets() default {};
}
