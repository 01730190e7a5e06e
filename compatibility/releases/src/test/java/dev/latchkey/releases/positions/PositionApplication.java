package dev.latchkey.releases.positions;

import com.google.crypto.tink.Aead;
import dev.latchkey.annotation.RotatingKey;
import dev.latchkey.key.live.Reencryptor;
import dev.latchkey.reencryption.JdbcColumn;
import dev.latchkey.reencryption.Reencryption;
import java.util.Objects;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

/** Re-encrypts one table for each {@link IdType}. */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableAutoConfiguration(
    excludeName = {
      "org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration",
      "org.springframework.boot.data.jpa.autoconfigure.DataJpaRepositoriesAutoConfiguration",
      "org.springframework.boot.data.jdbc.autoconfigure.DataJdbcRepositoriesAutoConfiguration"
    })
@Import(PositionApplication.Keys.class)
public class PositionApplication {

  /** The number of rows in each table. The plaintext of a row is its number, from 1. */
  public static final int ROWS = 10;

  record Keys(
      @Qualifier("by-bytes") Aead bytes,
      @Qualifier("by-date") Aead date,
      @Qualifier("by-local-time") Aead localTime,
      @Qualifier("by-offset-time") Aead offsetTime) {}

  private final DataSource database;
  private final ObjectProvider<LongConsumer> observer;

  PositionApplication(DataSource database, ObjectProvider<LongConsumer> observer) {
    this.database = database;
    this.observer = observer;
  }

  public static SpringApplication create() {
    SpringApplication application = new SpringApplication(PositionApplication.class);
    application.setAdditionalProfiles("positions");
    return application;
  }

  public static Aead aead(ApplicationContext application, IdType ids) {
    Keys keys = application.getBean(Keys.class);
    return switch (ids) {
      case BYTES -> keys.bytes();
      case DATE -> keys.date();
      case LOCAL_TIME -> keys.localTime();
      case OFFSET_TIME -> keys.offsetTime();
    };
  }

  @Bean
  Reencryption<?> bytes(@RotatingKey("by-bytes") Reencryptor keys) {
    return reencryption(keys, IdType.BYTES);
  }

  @Bean
  Reencryption<?> dates(@RotatingKey("by-date") Reencryptor keys) {
    return reencryption(keys, IdType.DATE);
  }

  @Bean
  Reencryption<?> localTimes(@RotatingKey("by-local-time") Reencryptor keys) {
    return reencryption(keys, IdType.LOCAL_TIME);
  }

  @Bean
  Reencryption<?> offsetTimes(@RotatingKey("by-offset-time") Reencryptor keys) {
    return reencryption(keys, IdType.OFFSET_TIME);
  }

  private Reencryption<?> reencryption(Reencryptor keys, IdType ids) {
    JdbcColumn<?> column =
        JdbcColumn.of(database, ids.table(), "id", ids.type, "body")
            .withAssociatedData(
                id -> {
                  observer.ifAvailable(each -> each.accept(rowOf(id, ids)));
                  return new byte[0];
                });
    return Reencryption.of(keys, column).withBatch(2);
  }

  private static int rowOf(Object id, IdType ids) {
    return IntStream.rangeClosed(1, ROWS)
        .filter(row -> Objects.deepEquals(ids.idOf(row), id))
        .findFirst()
        .orElseThrow();
  }
}
