package dev.latchkey.key.live.internal;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.latchkey.key.DestroyedKeys;
import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.KeysetMetadata;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class EndedKeysTests {

  private final Logger logger = (Logger) LoggerFactory.getLogger(EndedKeys.class);
  private final ListAppender<ILoggingEvent> log = new ListAppender<>();
  private long nanos;
  private final EndedKeys ended = new EndedKeys("orders", () -> nanos, () -> false);
  private final KeysetMetadata metadata =
      new KeysetMetadata(
          "shop",
          "orders",
          "op",
          List.of(
              key(1, KeyState.DISABLED),
              key(2, KeyState.DESTROY_SCHEDULED),
              key(3, KeyState.ACTIVE),
              key(4, KeyState.PENDING)),
          DestroyedKeys.of(LongStream.of(5)),
          0);

  @BeforeEach
  void start() {
    log.start();
    logger.addAppender(log);
  }

  @AfterEach
  void stop() {
    logger.detachAppender(log);
  }

  @Test
  void namesTheKeyItsStateAndTheActionOnceAMinute() {
    ended.failed(metadata, 1);
    ended.failed(metadata, 1);
    ended.failed(metadata, 2);
    nanos = Duration.ofMinutes(1).toNanos();
    ended.failed(metadata, 1);

    assertThat(log.list)
        .extracting(ILoggingEvent::getFormattedMessage)
        .containsExactly(
            "Keyset orders: data that names key 1 was not accepted, since that key is DISABLED. The"
                + " action 'enable' makes it usable again",
            "Keyset orders: data that names key 2 was not accepted, since that key is"
                + " DESTROY_SCHEDULED. The action 'cancel-destroy' makes it usable again",
            "Keyset orders: data that names key 1 was not accepted, since that key is DISABLED. The"
                + " action 'enable' makes it usable again");
  }

  @Test
  void logsOnlyWhatTheListOfProblemsLacks() {
    EndedKeys listed = new EndedKeys("orders", () -> nanos, () -> true);

    LongStream.of(1, 2, 5).forEach(key -> listed.failed(metadata, key));

    assertThat(listed.recent(metadata)).containsOnlyKeys(1L, 2L);
    assertThat(log.list).singleElement().asString().contains("key 5");
  }

  @Test
  void saysThatADestroyedKeyIsGone() {
    ended.failed(metadata, 5);

    assertThat(log.list)
        .singleElement()
        .extracting(ILoggingEvent::getFormattedMessage)
        .asString()
        .endsWith("names key 5 was not accepted, since that key is DESTROYED. Its bytes are gone");
  }

  @Test
  void reportsNeitherDamagedDataNorForgedIds() {
    ended.failed(metadata, 3);
    ended.failed(metadata, 99);

    assertThat(log.list).isEmpty();
  }

  private static KeyMetadata key(long id, KeyState state) {
    return new KeyMetadata(id, state, "AES256_GCM", Duration.ZERO, 1, Map.of());
  }
}
