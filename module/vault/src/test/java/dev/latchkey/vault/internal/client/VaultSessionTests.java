package dev.latchkey.vault.internal.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.latchkey.LatchkeyException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.concurrent.ScheduledFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatus;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.Trigger;
import org.springframework.vault.authentication.LoginToken;
import org.springframework.vault.authentication.VaultLoginException;
import org.springframework.vault.support.VaultToken;
import org.springframework.web.client.HttpClientErrorException;

/** The life of a login on a virtual clock, without a server. */
@ExtendWith(OutputCaptureExtension.class)
final class VaultSessionTests {

  private static final Instant START = Instant.parse("2030-01-01T00:00:00Z");
  private static final String RENEW = "POST auth/token/renew-self";
  private static final String LOOKUP = "GET auth/token/lookup-self";
  private static final String REVOKE = "POST auth/token/revoke-self";

  /** What Vault itself responds. A proxy responds with another text. */
  private static final String DENIED = "{\"errors\":[\"permission denied\"]}";

  private final VirtualScheduler scheduler = new VirtualScheduler();
  private final Map<String, Response> responses = new HashMap<>();
  private final List<String> requests = new ArrayList<>();
  private final Deque<VaultToken> logins = new ArrayDeque<>();
  private final List<Instant> previousExpiries = new ArrayList<>();
  private int loginCount;
  private boolean rejectsLogins;
  private VaultLoginException rejection = invalid();
  private @Nullable Runnable duringLogin;
  private final VaultSession session = new VaultSession(this::login, scheduler, this::request);

  VaultSessionTests() {
    session.onLogin(previousExpiries::add);
  }

  @Nested
  final class LoginTokens {

    @Test
    void logsInOnceWhenRequestsFollowEachOther() {
      logins.add(token("first", "1h", true));

      assertThat(session.getSessionToken()).isSameAs(session.getSessionToken());

      assertThat(loginCount).isEqualTo(1);
      assertThat(requests).isEmpty();
      assertThat(previousExpiries).isEmpty();
    }

    @Test
    void renewsTheTokenWhenTwoThirdsOfItsTtlHavePassed() {
      logins.add(token("first", "90m", true));
      responses.put(RENEW, renewed("90m"));
      session.getSessionToken();

      scheduler.advance("59m");
      assertThat(requests).isEmpty();
      scheduler.advance("1m");
      assertThat(requests).containsExactly(RENEW + " first");
      scheduler.advance("60m");

      assertThat(requests).hasSize(2);
      assertThat(loginCount).isEqualTo(1);
    }

    @Test
    void logsInAgainBeforeExpiryWhenRenewalDoesNotRestoreTheFullTtl() {
      logins.add(token("first", "90m", true));
      logins.add(token("second", "90m", true));
      responses.put(RENEW, renewed("40m"));
      session.getSessionToken();

      scheduler.advance("60m");

      assertThat(session.getSessionToken().getToken()).isEqualTo("second");
      assertThat(previousExpiries).containsExactly(START.plus(Duration.ofMinutes(90)));
    }

    @Test
    void reportsTheEarlierExpiryWhenRenewalShortensTheToken() {
      logins.add(token("first", "90m", true));
      logins.add(token("second", "90m", true));
      responses.put(RENEW, renewed("29m"));
      session.getSessionToken();

      scheduler.advance("60m");

      assertThat(previousExpiries).containsExactly(START.plus(Duration.ofMinutes(89)));
    }

    @Test
    void logsInAgainWhenRenewalIsDenied() {
      logins.add(token("first", "90m", true));
      logins.add(token("second", "90m", true));
      responses.put(RENEW, new Response(HttpStatus.FORBIDDEN, DENIED));
      session.getSessionToken();

      scheduler.advance("60m");

      assertThat(session.getSessionToken().getToken()).isEqualTo("second");
    }

    @Test
    void keepsTheTokenWhenAProxyDeniesItsRenewal() {
      logins.add(token("first", "90m", true));
      responses.put(RENEW, new Response(HttpStatus.FORBIDDEN, "RBAC: access denied"));
      session.getSessionToken();

      scheduler.advance("60m");
      responses.put(RENEW, renewed("90m"));
      scheduler.advance("8m");

      assertThat(requests).hasSize(2);
      assertThat(loginCount).isEqualTo(1);
    }

    @Test
    void logsInAgainWithoutARenewalWhenTheTokenIsNotRenewable() {
      logins.add(token("first", "90m", false));
      logins.add(token("second", "90m", false));
      session.getSessionToken();

      scheduler.advance("60m");

      assertThat(requests).isEmpty();
      assertThat(session.getSessionToken().getToken()).isEqualTo("second");
    }

    @Test
    void schedulesNothingWhenTheTokenNeverExpires() {
      logins.add(token("first", "0s", false));
      session.getSessionToken();

      assertThat(scheduler.tasks).isEmpty();
    }

    @Test
    void triesAgainAfterAQuarterOfTheRemainingTimeWhenTheServerFails(CapturedOutput output) {
      logins.add(token("first", "90m", true));
      responses.put(RENEW, new Response(HttpStatus.SERVICE_UNAVAILABLE, "{}"));
      session.getSessionToken();

      scheduler.advance("60m");
      assertThat(output).contains("Could not renew the Vault token, which expires in 30m:");
      scheduler.advance("7m");
      assertThat(requests).hasSize(1);
      responses.put(RENEW, renewed("90m"));
      scheduler.advance("30s");

      assertThat(requests).hasSize(2);
      assertThat(loginCount).isEqualTo(1);
    }

    @Test
    void stopsTryingWhenTheTokenHasExpired() {
      logins.add(token("first", "90m", true));
      responses.put(RENEW, new Response(HttpStatus.SERVICE_UNAVAILABLE, "{}"));
      session.getSessionToken();

      scheduler.advance("3h");

      assertThat(requests).hasSizeLessThan(60);
      assertThat(scheduler.tasks).isEmpty();
      assertThat(loginCount).isEqualTo(1);
    }

    @Test
    void keepsTheTokenAndTriesAgainWhenTheNextLoginFails(CapturedOutput output) {
      logins.add(token("first", "90m", false));
      session.getSessionToken();

      scheduler.advance("60m");
      assertThat(session.getSessionToken().getToken()).isEqualTo("first");
      assertThat(output).contains("no login prepared");
      logins.add(token("second", "90m", false));
      scheduler.advance("7m");
      scheduler.advance("30s");

      assertThat(session.getSessionToken().getToken()).isEqualTo("second");
    }

    @Test
    void logsInAtTheNextRequestWhenTheTokenIsRejected() {
      logins.add(token("first", "90m", true));
      logins.add(token("second", "90m", true));
      VaultToken first = session.getSessionToken();

      session.forget(first);

      assertThat(session.getSessionToken().getToken()).isEqualTo("second");
      assertThat(previousExpiries).containsExactly(START);
      session.forget(first);
      assertThat(session.getSessionToken().getToken()).isEqualTo("second");
    }

    @ParameterizedTest
    @CsvSource({"2, 0", "2, 8", "3, 5", "4, 0", "4, 14", "4, 16"})
    void locksNoRoleThatAFewInstancesShare(int instances, int minutesApart) {
      SharedRole role = new SharedRole();

      role.run(instances, minutesApart);

      assertThat(role.lockedMinutes).isZero();
      assertThat(role.invalidLogins).as("none gives up").isGreaterThan(20 * instances);
    }

    @ParameterizedTest
    @CsvSource({"5, 0", "10, 6", "20, 3"})
    void letsTheLockOfALargeFleetEnd(int instances, int minutesApart) {
      SharedRole role = new SharedRole();

      role.run(instances, minutesApart);

      assertThat(role.lockedMinutes).isBetween(15, SharedRole.MINUTES * 3 / 4);
    }

    @Test
    void triesAgainAfterAMinuteWhenVaultDidNotLookAtTheCredentials() {
      rejection = rejected(HttpStatus.FORBIDDEN, "permission denied");
      rejectsLogins = true;
      assertThatExceptionOfType(VaultLoginException.class).isThrownBy(session::getSessionToken);

      rejectsLogins = false;
      logins.add(token("first", "90m", true));
      scheduler.advance("1m");

      assertThat(session.getSessionToken().getToken()).isEqualTo("first");
    }

    @Test
    void triesAgainWithinSecondsWhenVaultLocksNoUserOfTheMethod() {
      VaultSession kubernetes =
          new VaultSession(
              new LoginMethod(VaultSessionTests.this::login, false, "Check it.", () -> 0),
              scheduler,
              VaultSessionTests.this::request);
      rejectsLogins = true;
      for (int second = 0; second < 600; second++) {
        assertThatExceptionOfType(VaultLoginException.class)
            .isThrownBy(kubernetes::getSessionToken);
        scheduler.advance("1s");
      }
      assertThat(loginCount).isLessThan(80);

      rejectsLogins = false;
      logins.add(token("first", "90m", true));
      scheduler.advance("8s");

      assertThat(kubernetes.getSessionToken().getToken()).isEqualTo("first");
    }

    @Test
    void reportsARejectedLoginWhileTheTokenIsStillValid() {
      logins.add(token("first", "6h", false));
      session.getSessionToken();
      rejectsLogins = true;

      scheduler.advance("4h");
      assertThat(session.problem().orElseThrow())
          .startsWith("Vault rejects the login that must replace the token before it expires at");

      rejectsLogins = false;
      logins.add(token("second", "6h", false));
      scheduler.advance("70m");
      assertThat(session.problem()).isEmpty();
    }

    @Test
    void triesRejectedCredentialsAgainWhenTheClockWasSetBack() {
      rejectsLogins = true;
      assertThatExceptionOfType(VaultLoginException.class).isThrownBy(session::getSessionToken);
      scheduler.advance("-24h");

      assertThatExceptionOfType(VaultLoginException.class).isThrownBy(session::getSessionToken);

      assertThat(loginCount).isEqualTo(2);
    }

    @Test
    void triesRejectedCredentialsAsRarelyWhileTheTokenIsStillValid() {
      logins.add(token("first", "3h", false));
      session.getSessionToken();
      rejectsLogins = true;

      scheduler.advance("3h");

      assertThat(loginCount).isEqualTo(2);
    }

    @Test
    void ignoresTheRenewalOfATokenWhenItWasReplaced() {
      logins.add(token("first", "90m", true));
      logins.add(token("second", "0s", false));
      session.forget(session.getSessionToken());
      session.getSessionToken();

      scheduler.advance("3h");

      assertThat(requests).isEmpty();
      assertThat(loginCount).isEqualTo(2);
    }
  }

  @Nested
  final class ProvidedTokens {

    @Test
    void looksUpTheTtlShortlyAfterTheLoginAndRenewsTheToken() {
      logins.add(VaultToken.of("provided"));
      responses.put(LOOKUP, lookedUp("90m", true));
      responses.put(RENEW, renewed("90m"));
      session.getSessionToken();
      assertThat(requests).isEmpty();

      scheduler.advance("2s");
      assertThat(requests).containsExactly(LOOKUP + " provided");
      scheduler.advance("60m");

      assertThat(requests).containsExactly(LOOKUP + " provided", RENEW + " provided");
    }

    @Test
    void renewsNothingWhenTheTokenNeverExpires() {
      logins.add(VaultToken.of("root"));
      responses.put(LOOKUP, lookedUp("0s", false));
      session.getSessionToken();

      scheduler.advance("100h");

      assertThat(requests).hasSize(1);
    }

    @Test
    void sendsNoRequestWhenAnAgentOwnsTheToken() {
      logins.add(VaultSettings.TOKEN_OF_AGENT);
      responses.put(LOOKUP, lookedUp("90m", true));
      session.getSessionToken();

      scheduler.advance("3h");
      session.close();

      assertThat(requests).isEmpty();
    }

    @Test
    void doesNotRepeatTheLookupWhenItIsDenied() {
      logins.add(VaultToken.of("provided"));
      responses.put(LOOKUP, new Response(HttpStatus.FORBIDDEN, DENIED));
      session.getSessionToken();

      scheduler.advance("1h");

      assertThat(requests).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"429, {}", "403, RBAC: access denied"})
    void repeatsTheLookupWhenVaultDoesNotRespond(int status, String text) {
      logins.add(VaultToken.of("provided"));
      responses.put(LOOKUP, new Response(HttpStatus.valueOf(status), text));
      session.getSessionToken();
      scheduler.advance("2s");

      responses.put(LOOKUP, lookedUp("90m", false));
      scheduler.advance("2s");

      assertThat(requests).hasSize(2);
    }

    @Test
    void announcesTheEndOfATokenThatCannotBeRenewedOnlyAsAProblem(CapturedOutput output) {
      logins.add(VaultToken.of("canary-old"));
      responses.put(LOOKUP, lookedUp("90m", false));
      session.getSessionToken();
      logins.addAll(Collections.nCopies(3, VaultToken.of("canary-old")));
      logins.add(VaultToken.of("canary-new"));

      scheduler.advance("60m");
      assertThat(session.problem()).isEmpty();
      scheduler.advance("1m");
      assertThat(session.problem())
          .hasValueSatisfying(
              problem ->
                  assertThat(problem)
                      .startsWith("The Vault token expires at 1 Jan 2030 01:30 UTC")
                      .doesNotContain("canary"));

      scheduler.advance("28m");

      assertThat(session.getSessionToken().getToken()).isEqualTo("canary-new");
      assertThat(session.problem()).isEmpty();
      assertThat(output).doesNotContain("The Vault token expires");
    }

    @Test
    void usesTheNewTokenBeforeExpiryWhenTheFileHasChanged() {
      logins.add(VaultToken.of("old"));
      responses.put(LOOKUP, lookedUp("90m", false));
      session.getSessionToken();
      logins.add(VaultToken.of("old"));
      logins.add(VaultToken.of("new"));

      scheduler.advance("61m");
      assertThat(session.getSessionToken().getToken()).isEqualTo("old");
      scheduler.advance("10m");

      assertThat(session.getSessionToken().getToken()).isEqualTo("new");
      assertThat(previousExpiries).containsExactly(START.plusSeconds(2).plusSeconds(90 * 60));
    }
  }

  @Nested
  final class Closing {

    @Test
    void revokesTheTokenAndRefusesRequests() {
      logins.add(token("first", "90m", true));
      session.getSessionToken();

      session.close();
      scheduler.advance("3h");

      assertThat(requests).containsExactly(REVOKE + " first");
      assertThatExceptionOfType(LatchkeyException.class)
          .isThrownBy(session::getSessionToken)
          .withMessage("Vault is no longer available: the application has stopped");
      assertThat(loginCount).isEqualTo(1);
    }

    @Test
    void doesNotRevokeTheTokenWhenItWasProvidedOrIsABatchToken() {
      logins.add(VaultToken.of("provided"));
      VaultToken provided = session.getSessionToken();
      session.forget(provided);
      logins.add(LoginToken.builder().token("batch").type("batch").build());
      session.getSessionToken();

      session.close();

      assertThat(requests).isEmpty();
    }

    @Test
    void revokesTheTokenWhenTheApplicationStopsDuringTheLogin() {
      logins.add(token("late", "90m", true));
      duringLogin = session::close;

      assertThatExceptionOfType(LatchkeyException.class).isThrownBy(session::getSessionToken);

      assertThat(requests).containsExactly(REVOKE + " late");
      assertThat(scheduler.tasks).isEmpty();
    }

    @Test
    void logsAWarningWithoutTheTokenWhenRevocationFails(CapturedOutput output) {
      responses.put(REVOKE, new Response(HttpStatus.INTERNAL_SERVER_ERROR, "{}"));
      logins.add(token("canary-token", "90m", true));
      session.getSessionToken();

      session.close();

      assertThat(output)
          .contains("Could not revoke the Vault token: status 500")
          .doesNotContain("canary-token");
    }
  }

  private VaultToken login() {
    loginCount++;
    if (duringLogin != null) {
      duringLogin.run();
    }
    if (rejectsLogins) {
      throw rejection;
    }
    if (logins.isEmpty()) {
      throw new VaultLoginException("no login prepared");
    }
    return logins.remove();
  }

  private static VaultLoginException invalid() {
    return rejected(HttpStatus.BAD_REQUEST, "invalid role or secret ID");
  }

  private static VaultLoginException rejected(HttpStatus status, String error) {
    byte[] body = "{\"errors\":[\"%s\"]}".formatted(error).getBytes(UTF_8);
    return new VaultLoginException(
        "rejected", HttpClientErrorException.create(status, "", HttpHeaders.EMPTY, body, UTF_8));
  }

  /** Vault's user lockout with its defaults, for instances that all have an invalid secret ID. */
  private static final class SharedRole {

    static final int MINUTES = 24 * 60;

    int lockedMinutes;
    int invalidLogins;
    private int minute;
    private int count;
    private int lastInvalid;

    void run(int instances, int minutesApart) {
      List<LoginBackoff> fleet = new ArrayList<>();
      for (minute = 0; minute < MINUTES; minute++) {
        while (fleet.size() < instances && fleet.size() * minutesApart <= minute) {
          fleet.add(new LoginBackoff(new LoginMethod(this::login, true, "Check it.", () -> 0)));
        }
        for (LoginBackoff each : fleet) {
          assertThatExceptionOfType(VaultLoginException.class)
              .isThrownBy(() -> each.login(START.plus(Duration.ofMinutes(minute))));
        }
        lockedMinutes += isLocked() ? 1 : 0;
      }
    }

    private boolean isLocked() {
      return count >= 5 && minute - lastInvalid < 15;
    }

    private VaultToken login() {
      if (isLocked()) {
        throw rejected(HttpStatus.FORBIDDEN, "permission denied");
      }
      count = minute - lastInvalid >= 15 ? 1 : count + 1;
      lastInvalid = minute;
      invalidLogins++;
      throw invalid();
    }
  }

  private static LoginToken token(String token, String ttl, boolean renewable) {
    return LoginToken.builder()
        .token(token)
        .type("service")
        .leaseDuration(duration(ttl))
        .renewable(renewable)
        .build();
  }

  private static Response renewed(String ttl) {
    return new Response(
        HttpStatus.OK,
        "{\"auth\":{\"lease_duration\":%d,\"renewable\":true}}"
            .formatted(duration(ttl).toSeconds()));
  }

  private static Response lookedUp(String ttl, boolean renewable) {
    return new Response(
        HttpStatus.OK,
        "{\"data\":{\"ttl\":%d,\"renewable\":%s}}".formatted(duration(ttl).toSeconds(), renewable));
  }

  private static Duration duration(String text) {
    return Duration.parse("PT" + text);
  }

  private record Response(HttpStatus status, String body) {}

  private VaultAnswer request(
      HttpMethod method, String path, byte @Nullable [] body, VaultToken token) {
    String request = method + " " + path;
    requests.add(request + " " + token.getToken());
    Response response = responses.getOrDefault(request, new Response(HttpStatus.OK, "{}"));
    return VaultAnswer.of(response.status().value(), null, response.body().getBytes(UTF_8));
  }

  /** Runs tasks when the test advances the clock. */
  private static final class VirtualScheduler implements TaskScheduler {

    private record Task(Runnable action, Instant due) {}

    private final PriorityQueue<Task> tasks =
        new PriorityQueue<>((one, other) -> one.due().compareTo(other.due()));
    private Instant now = START;

    void advance(String time) {
      Instant end = now.plus(duration(time));
      while (!tasks.isEmpty() && !tasks.peek().due().isAfter(end)) {
        Task next = tasks.remove();
        now = next.due();
        next.action().run();
      }
      now = end;
    }

    @Override
    public Clock getClock() {
      return Clock.fixed(now, ZoneOffset.UTC);
    }

    @Override
    public @Nullable ScheduledFuture<?> schedule(Runnable task, Instant startTime) {
      tasks.add(new Task(task, startTime));
      return null;
    }

    @Override
    public ScheduledFuture<?> schedule(Runnable task, Trigger trigger) {
      throw new UnsupportedOperationException();
    }

    @Override
    public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, Instant start, Duration period) {
      throw new UnsupportedOperationException();
    }

    @Override
    public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, Duration period) {
      throw new UnsupportedOperationException();
    }

    @Override
    public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, Instant start, Duration delay) {
      throw new UnsupportedOperationException();
    }

    @Override
    public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, Duration delay) {
      throw new UnsupportedOperationException();
    }
  }
}
