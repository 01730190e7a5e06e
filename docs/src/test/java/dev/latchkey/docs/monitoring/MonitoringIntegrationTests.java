package dev.latchkey.docs.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.actuate.internal.SecretMetrics;
import dev.latchkey.docs.LeasedSecret;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemKind;
import dev.latchkey.internal.problem.ProblemList;
import dev.latchkey.internal.problem.Severity;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.test.internal.process.Python;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Runs every expression of the dashboard and the alert rules with an application's own meters. */
class MonitoringIntegrationTests {

  private static final Path DASHBOARD = Path.of("monitoring/latchkey-dashboard.json");

  private static final Path RULES = Path.of("monitoring/latchkey-alerts.yaml").toAbsolutePath();

  /** For each alert, a meter and the values that call for it. */
  private static final Map<String, Sample> ALERTS =
      Map.ofEntries(
          Map.entry("LatchkeyKeysetStale", new Sample("latchkey_stale", "1+0x120")),
          Map.entry("LatchkeyKeysetFrozen", new Sample("latchkey_frozen", "1+0x120")),
          Map.entry(
              "LatchkeyRotationOverdue", new Sample("latchkey_next_step_seconds", "-7200+0x120")),
          Map.entry(
              "LatchkeyDestructionWaiting", new Sample("latchkey_destructions_waiting", "1+0x120")),
          Map.entry("LatchkeyUsageLimitNear", new Sample("latchkey_usage", "0.8+0x120")),
          Map.entry("LatchkeySecretStale", new Sample("latchkey_secret_stale", "1+0x120")),
          Map.entry("LatchkeyLookupStuck", new Sample("latchkey_lookup_stuck", "1+0x120")),
          Map.entry(
              "LatchkeyLeaseExpiring", new Sample("latchkey_secret_lease_seconds", "3600-30x120")),
          Map.entry(
              "LatchkeyCertificateAuthorityExpiring",
              new Sample("latchkey_certificate_ca_remaining_seconds", "864000-60x120")),
          Map.entry(
              "LatchkeyCertificateExpiring",
              new Sample("latchkey_certificate_remaining_seconds", "14400-60x120")));

  private static final Map<Severity, String> ALERTS_OF_PROBLEMS =
      Map.of(
          Severity.CRITICAL,
          "LatchkeyAttentionCritical",
          Severity.WARNING,
          "LatchkeyAttentionWarning",
          Severity.INFO,
          "LatchkeyAttentionInfo");

  /** A scrape after a problem has appeared whose kind no rule names. */
  private static final Map<Severity, List<Sample>> withProblem = new EnumMap<>(Severity.class);

  private static List<Sample> samples;

  @BeforeAll
  static void scrape() {
    try (ConfigurableApplicationContext application =
        new SpringApplicationBuilder(Application.class)
            .web(WebApplicationType.NONE)
            .run(
                "--latchkey.store.type=memory",
                "--latchkey.lookups.follow=true",
                "--app.key=${vault@secret/app#key:none}",
                "--latchkey.keysets.orders.template=AES256_GCM",
                "--latchkey.certificates.web.common-name=localhost")) {
      application.getBean(RotationService.class).refresh();
      PrometheusMeterRegistry meters = application.getBean(PrometheusMeterRegistry.class);
      new SecretMetrics(LeasedSecret.read("orders-db", Instant.now()), Clock.systemUTC())
          .bindTo(meters);
      samples = Sample.of(meters.scrape());
      List<Problem> problems = new CopyOnWriteArrayList<>();
      application.getBean(ProblemList.class).add(() -> problems);
      for (Severity each : Severity.values()) {
        problems.add(new ProblemKind("new-kind", each).reported("Act."));
        assertThat(meters.scrape())
            .as("the first scrape")
            .contains("severity=\"%s\"} 1.0".formatted(each.text()));
        withProblem.put(each, Sample.of(meters.scrape()));
        problems.clear();
      }
    }
  }

  @Test
  void everyPanelShowsMetersOfTheApplication(@TempDir Path directory) throws Exception {
    Instant end = Instant.parse("2026-11-24T22:00:00Z");
    StringBuilder history = new StringBuilder();
    samples.forEach(
        sample ->
            IntStream.rangeClosed(0, 20)
                .mapToObj(i -> end.minusSeconds(15L * (20 - i)).getEpochSecond())
                .forEach(
                    time ->
                        history.append(
                            "%s %s %s\n".formatted(sample.series(), sample.value(), time))));
    List<String> expressions = expressions();
    assertThat(expressions).hasSizeGreaterThan(20);
    try (Prometheus prometheus = Prometheus.with(history + "# EOF\n", directory)) {
      for (String each : expressions) {
        assertThat(prometheus.query(each, end)).as(each).isNotEmpty();
      }
    }
  }

  private static List<String> expressions() throws Exception {
    return JsonMapper.shared().readTree(Files.readString(DASHBOARD)).findValues("expr").stream()
        .map(JsonNode::asString)
        .map(each -> each.replace("$job", "shop").replaceAll("\\$__(rate_interval|range)", "1m"))
        .toList();
  }

  @Test
  void dashboardIsOfGrafanasSchema() throws Exception {
    Path types = Python.install("grafana", "grafana-foundation-sdk==1769699379!11.6.0");
    ProcessBuilder check =
        Python.with(
                types,
                Path.of(getClass().getResource("schema.py").toURI()).toString(),
                DASHBOARD.toString())
            .redirectErrorStream(true);
    Process process = check.start();
    assertThat(new String(process.getInputStream().readAllBytes())).isEmpty();
    assertThat(process.waitFor()).isZero();
  }

  @Test
  void noAlertFiresWhileTheApplicationIsWell(@TempDir Path directory) throws Exception {
    testRules(directory, samples);
  }

  @Test
  void everyAlertFiresWhenItsMeterCallsForIt(@TempDir Path directory) throws Exception {
    assertThat(Stream.concat(ALERTS.keySet().stream(), ALERTS_OF_PROBLEMS.values().stream()))
        .containsExactlyInAnyOrderElementsOf(
            Files.readAllLines(RULES).stream()
                .filter(line -> line.contains("- alert: "))
                .map(line -> line.substring(line.indexOf(": ") + 2))
                .toList());
    for (String alert : ALERTS.keySet()) {
      Sample cause = ALERTS.get(alert);
      assertThat(samples).extracting(Sample::meter).contains(cause.series());
      testRules(
          directory,
          samples.stream()
              .map(each -> each.meter().equals(cause.series()) ? each.with(cause.value()) : each)
              .toList(),
          alert);
    }
  }

  @Test
  void aProblemOfANewKindFiresOnlyTheAlertOfItsSeverity(@TempDir Path directory) throws Exception {
    for (Severity each : Severity.values()) {
      testRules(
          directory,
          each == Severity.INFO ? "25h" : "16m",
          withProblem.get(each),
          ALERTS_OF_PROBLEMS.get(each));
    }
    testRules(directory, withProblem.get(Severity.INFO));
  }

  @Test
  void aWaitingProcedureFiresItsAlertAlthoughNoInstanceLivesForADay(@TempDir Path directory)
      throws Exception {
    String series =
        "latchkey_attention{job=\"shop\",kind=\"new-kind\",severity=\"info\",instance=\"%s\"}";
    Sample first = new Sample(series.formatted("first"), "1+0x700 stale");

    testRules(
        directory,
        "25h",
        List.of(first, new Sample(series.formatted("second"), "_x710 1+0x800")),
        "LatchkeyAttentionInfo");
    testRules(
        directory, "25h", List.of(first, new Sample(series.formatted("second"), "_x710 0+0x800")));
  }

  private static void testRules(Path directory, List<Sample> series, String... firing)
      throws Exception {
    testRules(directory, "110m", series, firing);
  }

  /** Prometheus reads YAML, and so JSON. */
  private static void testRules(Path directory, String after, List<Sample> series, String... firing)
      throws Exception {
    Map<String, Object> expected =
        Map.of(
            "expr",
            "count by (alertname) (ALERTS{alertstate=\"firing\"})",
            "eval_time",
            after,
            "exp_samples",
            Stream.of(firing)
                .map(it -> Map.of("labels", "{alertname=\"%s\"}".formatted(it), "value", 1))
                .toList());
    Map<String, Object> test =
        Map.of(
            "interval",
            "1m",
            "input_series",
            series.stream().map(MonitoringIntegrationTests::constant).toList(),
            "promql_expr_test",
            List.of(expected));
    Path file =
        Files.writeString(
            directory.resolve("tests.json"),
            JsonMapper.shared()
                .writeValueAsString(
                    Map.of("rule_files", List.of(RULES.toString()), "tests", List.of(test))));
    Prometheus.promtool(directory, "test", "rules", file.toString());
  }

  /** In the notation of promtool, where {@code _} is a missing value. */
  private static Map<String, String> constant(Sample sample) {
    String value = sample.value().equals("NaN") ? "_" : sample.value();
    return Map.of(
        "series",
        sample.series(),
        "values",
        value.contains("x") ? value : value + (value.equals("_") ? "x1500" : "+0x1500"));
  }

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration(
      excludeName = "org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration")
  static class Application {}
}
