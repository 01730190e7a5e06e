package dev.latchkey.kafka.internal;

import dev.latchkey.client.RotatingCredentials;
import dev.latchkey.client.UsernamePassword;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.metrics.KafkaMetric;
import org.apache.kafka.common.metrics.MetricsReporter;
import org.jspecify.annotations.Nullable;

/**
 * Reports how the logins of one factory's clients end. Kafka has no callback for that, but counts
 * them in its metrics, which are read for a while after a login begins.
 */
public final class KafkaLogins {

  private static final String KEY = KafkaLogins.class.getName();
  private static final String REPORTERS = CommonClientConfigs.METRIC_REPORTER_CLASSES_CONFIG;

  /** A reauthentication also fails if the username changed, and is followed by a new login. */
  private static final String FAILED = "failed-authentication-total";

  private static final Set<String> COUNTERS =
      Set.of(FAILED, "successful-authentication-total", "successful-reauthentication-total");

  private static final long INTERVAL_MILLIS = 200;

  /** Enough for Kafka's longest timeout of a connection's setup, 30 seconds. */
  private static final int READINGS = 150;

  private final RotatingCredentials credentials;
  private final Map<KafkaMetric, Double> counts = new ConcurrentHashMap<>();
  private final AtomicLong begun = new AtomicLong();
  private volatile @Nullable UsernamePassword given;

  private KafkaLogins(RotatingCredentials credentials) {
    this.credentials = credentials;
  }

  /**
   * Returns the properties to add to a client's configuration. The client keeps its own reporters,
   * or Kafka's default.
   */
  public static Map<String, Object> configuration(
      RotatingCredentials credentials, Map<String, Object> own) {
    Object configured =
        own.containsKey(REPORTERS)
            ? own.get(REPORTERS)
            : ProducerConfig.configDef().defaultValues().get(REPORTERS);
    List<Object> reporters = new ArrayList<>();
    if (ConfigDef.parseType(REPORTERS, configured, ConfigDef.Type.LIST) instanceof List<?> list) {
      reporters.addAll(list);
    }
    if (!reporters.contains(Reporter.class.getName())) {
      reporters.add(Reporter.class.getName());
    }
    return Map.of(REPORTERS, reporters, KEY, new KafkaLogins(credentials));
  }

  /**
   * Finds the instance in a client's configuration; returns null if the configuration is the
   * application's own.
   */
  public static @Nullable KafkaLogins in(Map<String, ?> configuration) {
    return (KafkaLogins) configuration.get(KEY);
  }

  /** A login begins. What has ended until now still belongs to the credentials before. */
  public void begin(UsernamePassword used) {
    report();
    given = used;
    reportLater(begun.incrementAndGet(), READINGS);
  }

  private void reportLater(long login, int readings) {
    CompletableFuture.delayedExecutor(INTERVAL_MILLIS, TimeUnit.MILLISECONDS, Runnable::run)
        .execute(
            () -> {
              if (begun.get() == login && !report() && readings > 1) {
                reportLater(login, readings - 1);
              }
            });
  }

  /**
   * Reports the logins that have finished since the last call, and returns whether there are any.
   */
  private synchronized boolean report() {
    boolean failed = false;
    boolean succeeded = false;
    for (KafkaMetric metric : List.copyOf(counts.keySet())) {
      double count = ((Number) metric.metricValue()).doubleValue();
      Double before = counts.replace(metric, count);
      if (before != null && count > before) {
        boolean isFailure = metric.metricName().name().equals(FAILED);
        failed |= isFailure;
        succeeded |= !isFailure;
      }
    }
    UsernamePassword used = given;
    if (used != null && succeeded) {
      credentials.accept(used);
    } else if (used != null && failed) {
      credentials.reject(used);
    }
    return failed || succeeded;
  }

  /** Finds the counters of one client. Kafka creates it. */
  public static final class Reporter implements MetricsReporter {

    private final Set<KafkaMetric> own = ConcurrentHashMap.newKeySet();
    private @Nullable KafkaLogins logins;

    @Override
    public void configure(Map<String, ?> configuration) {
      logins = in(configuration);
    }

    @Override
    public void init(List<KafkaMetric> metrics) {
      metrics.forEach(this::metricChange);
    }

    @Override
    public void metricChange(KafkaMetric metric) {
      if (logins != null && COUNTERS.contains(metric.metricName().name())) {
        own.add(metric);
        logins.counts.put(metric, 0.0);
      }
    }

    /** The counters are still needed when the client closes. */
    @Override
    public void metricRemoval(KafkaMetric metric) {}

    @Override
    public void close() {
      if (logins != null) {
        logins.report();
        own.forEach(logins.counts::remove);
      }
    }
  }
}
