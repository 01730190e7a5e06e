package dev.latchkey.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import dev.latchkey.LatchkeyException;
import dev.latchkey.secret.RotatingSecret;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Consumer;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.util.ClassUtils;

/**
 * Tests that a client logs in correctly with a rotating secret. Extend this class for your {@code
 * SecretClient}, or extend {@link ConnectionDetailsContract} if Spring Boot has connection details
 * for the client. Usernames are random, so that tests can share a server. Requires {@code
 * spring-boot-test}.
 */
public abstract class SecretClientContract {

  /** The engine's class as a name, since its module is built after this module. */
  private static final String ENGINE = "dev.latchkey.client.SecretClientAutoConfiguration";

  private static final String CANARY = "canary-7f3b";

  /** More reads of the secret than a login needs. */
  private static final int READS = 4;

  /** The number of leases that the backoff allows in five minutes. */
  private static final int FEW_LEASES = 5;

  private static final Duration POLL = Duration.ofMillis(100);

  private final String users = "u" + UUID.randomUUID().toString().substring(0, 8);

  /** Returns the prefix of the client's properties, such as {@code latchkey.redis}. */
  protected abstract String prefix();

  /** Adds the auto-configurations and the server's address, but no credentials and no secret. */
  protected abstract ApplicationContextRunner application(ApplicationContextRunner runner);

  /** Creates a user on the server. */
  protected abstract void allow(String username, String password) throws Exception;

  /** Makes the server reject further logins of a user. */
  protected abstract void revoke(String username) throws Exception;

  /** Logs in with the application's client on a new connection, and fails if that is rejected. */
  protected abstract void login(ApplicationContext context) throws Exception;

  /**
   * Returns the setting with which Spring Boot itself would give the client this password, such as
   * {@code spring.mail.password=...}.
   */
  protected abstract String ownPassword(String password);

  /**
   * Returns whether startup fails if both {@link #ownPassword} and a secret are set. If this is
   * false, the client must use the secret.
   */
  protected boolean refusesOwnPassword() {
    return true;
  }

  /**
   * Returns whether the client retries a rejected login immediately. If this is false, a later
   * login must succeed.
   */
  protected boolean retriesRejectedLogin() {
    return true;
  }

  /**
   * Returns whether the client reports rejected and accepted logins to its secret, as {@code
   * RotatingCredentials.login} does. A client that only refreshes the secret does not recover if a
   * leased user is dropped from the server, and the status does not show its rejected logins.
   */
  protected boolean reportsLogins() {
    return false;
  }

  @Test
  void logsInWithTheNewestVersion() throws Exception {
    ScriptedSecret secret = new ScriptedSecret(allowed(1));
    runner(secret)
        .run(
            context -> {
              login(context);
              secret.store(allowed(2));
              secret.rotate();
              revoke(username(1));

              login(context);

              assertThat(secret.rejections()).as("rejected logins").isZero();
            });
  }

  @Test
  void usesOneVersionWhenTheSecretRotatesDuringALogin() throws Exception {
    ScriptedSecret secret = new ScriptedSecret(allowed(0));
    runner(secret)
        .run(
            context -> {
              for (int read = 1; read <= READS; read++) {
                Map<String, String> next = allowed(read);
                secret.rotateAtRead(read);
                secret.store(next);

                login(context);

                assertThat(secret.rejections()).as("rejected logins").isZero();
                secret.rotate();
              }
            });
  }

  @Test
  void readsTheSecretAgainWhenALoginIsRejected() throws Exception {
    ScriptedSecret secret = new ScriptedSecret(allowed(1));
    runner(secret)
        .run(
            context -> {
              login(context);
              secret.store(allowed(2));
              revoke(username(1));

              if (retriesRejectedLogin()) {
                login(context);
              } else {
                await()
                    .atMost(Duration.ofSeconds(30))
                    .pollInSameThread()
                    .ignoreExceptions()
                    .untilAsserted(() -> login(context));
              }

              assertThat(secret.current().get("username")).isEqualTo(username(2));
            });
  }

  @Test
  void getsAnotherLeaseWhenTheServerHasLostTheUser() throws Exception {
    allowed(1);
    allowed(2);
    try (LeasedUsers leased = new LeasedUsers(lease -> fields(Math.min(lease, 2)))) {
      runner(leased.secret())
          .run(
              context -> {
                login(context);
                revoke(username(1));

                eventually()
                    .until(
                        () -> logsIn(context) || (!reportsLogins() && leased.wasOnlyRefreshed()));

                if (reportsLogins()) {
                  assertThat(leased.leases()).as("leases").isEqualTo(2);
                  eventually().until(() -> leased.problem() == null);
                }
              });
    }
  }

  @Test
  void takesFewLeasesAndReportsItWhileTheServerRejectsEveryUser() {
    try (LeasedUsers leased = new LeasedUsers(lease -> fields(1))) {
      runner(leased.secret())
          .run(
              context -> {
                assertThat(logsIn(context)).as("logs in").isFalse();
                if (reportsLogins()) {
                  eventually().until(() -> leased.problem() != null || logsIn(context));
                  assertThat(leased.problem()).contains("rejects the logins of " + prefix());

                  allowed(1);

                  eventually().until(() -> logsIn(context) && leased.problem() == null);
                }
                assertThat(leased.leases()).as("leases").isLessThanOrEqualTo(FEW_LEASES);
              });
    }
  }

  private static ConditionFactory eventually() {
    return await()
        .atMost(Duration.ofMinutes(1))
        .pollDelay(Duration.ZERO)
        .pollInterval(POLL)
        .pollInSameThread()
        .dontCatchUncaughtExceptions();
  }

  private boolean logsIn(ApplicationContext context) {
    return catchThrowable(() -> login(context)) == null;
  }

  @Test
  void printsNoPasswordWhenTheNewestVersionIsRejected() throws Exception {
    allow(username(1), "other-" + users);
    runner(new ScriptedSecret(Map.of("username", username(1), "password", CANARY)))
        .run(
            context -> {
              assertThat(context).hasNotFailed();
              assertThatThrownBy(() -> login(context))
                  .satisfies(failure -> assertThat(trace(failure)).doesNotContain(CANARY));
            });
  }

  @Test
  void usesTheFieldsThatThePropertiesName() throws Exception {
    String password = "p ${x} #{1+1} :/@?&%=" + users;
    allow(username(1), password);
    runner(new ScriptedSecret(Map.of("name", username(1), "word", password, "password", CANARY)))
        .withPropertyValues(prefix() + ".username-field=name", prefix() + ".password-field=word")
        .run(this::login);
  }

  @Test
  void failsStartupWhenNoSecretHasThatName() {
    assertRefused(
        runner(unused()).withPropertyValues(prefix() + ".secret=contrct"),
        failure -> {
          assertThat(failure)
              .hasMessage(prefix() + ".secret=contrct: there is no secret named 'contrct'");
          assertThat(failure.action()).isEqualTo("Did you mean 'contract'?");
        });
  }

  @Test
  void failsStartupWhenTheSecretHasNoPasswordField() {
    assertRefused(
        runner(unused()).withPropertyValues(prefix() + ".password-field=token"),
        failure -> {
          assertThat(failure)
              .hasMessageStartingWith(
                  prefix() + ".secret=contract: the secret has no field 'token'");
          assertThat(failure.action()).contains(prefix() + ".password-field");
        });
  }

  @Test
  void neverUsesSpringBootsOwnPassword() throws Exception {
    ApplicationContextRunner runner =
        runner(new ScriptedSecret(allowed(1))).withPropertyValues(ownPassword(CANARY));
    if (refusesOwnPassword()) {
      assertRefused(
          runner,
          failure -> {
            assertThat(failure).hasMessageStartingWith(prefix() + ".secret=contract: ");
            assertThat(failure.action()).startsWith("Remove");
          });
    } else {
      runner.run(this::login);
    }
  }

  final ApplicationContextRunner runner(RotatingSecret secret) {
    return application(new ApplicationContextRunner())
        .withUserConfiguration(ClassUtils.resolveClassName(ENGINE, getClass().getClassLoader()))
        .withBean(ScriptedSecret.NAME, RotatingSecret.class, () -> secret)
        .withPropertyValues(
            "latchkey.secrets.contract.reference=vault@secret/contract",
            prefix() + ".secret=contract");
  }

  /** A secret that the server does not know. */
  final ScriptedSecret unused() {
    return new ScriptedSecret(Map.of("username", username(0), "password", CANARY));
  }

  final String username(int version) {
    return users + "v" + version;
  }

  private Map<String, String> allowed(int version) throws Exception {
    allow(username(version), password(version));
    return fields(version);
  }

  private Map<String, String> fields(int version) {
    return Map.of("username", username(version), "password", password(version));
  }

  private String password(int version) {
    return "password-%s-%s".formatted(version, users);
  }

  private static void assertRefused(
      ApplicationContextRunner runner, Consumer<LatchkeyException> refusal) {
    runner.run(
        context -> {
          assertThat(context).hasFailed();
          Throwable failure = Objects.requireNonNull(context.getStartupFailure());
          assertThat(NestedExceptionUtils.getMostSpecificCause(failure))
              .isInstanceOfSatisfying(LatchkeyException.class, refusal);
          assertThat(trace(failure)).doesNotContain(CANARY);
        });
  }

  private static String trace(Throwable failure) {
    StringWriter text = new StringWriter();
    failure.printStackTrace(new PrintWriter(text));
    return text.toString();
  }
}
