package dev.latchkey.releases.fields;

import com.google.crypto.tink.Aead;
import dev.latchkey.annotation.RotatingKey;
import dev.latchkey.fields.FieldCipher;
import dev.latchkey.key.live.Reencryptor;
import dev.latchkey.reencryption.JdbcColumn;
import dev.latchkey.reencryption.Reencryption;
import jakarta.persistence.EntityManagerFactory;
import java.util.function.LongConsumer;
import javax.sql.DataSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.data.jdbc.core.JdbcAggregateOperations;

/** An application that encrypts with JPA, Spring Data JDBC and a {@code FieldCipher}. */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableAutoConfiguration
@Import(FieldApplication.Keys.class)
public class FieldApplication {

  /** The number of rows that the unfinished re-encryption has to read in all. */
  public static final int LETTERS = 10;

  /** What the application injects. */
  public record Keys(
      @Qualifier("customers") FieldCipher cipher,
      @Qualifier("customers") Aead customers,
      @Qualifier("letters") Aead letters) {}

  public static SpringApplication create() {
    SpringApplication application = new SpringApplication(FieldApplication.class);
    application.setAdditionalProfiles("fields");
    return application;
  }

  /** Inserts a row for each entity and aggregate. */
  public static void insertRows(ApplicationContext application) {
    application
        .getBean(EntityManagerFactory.class)
        .runInTransaction(entities -> Entities.all().forEach(entities::persist));
    Aggregates.all().forEach(application.getBean(JdbcAggregateOperations.class)::insert);
  }

  @Bean
  Reencryption<Long> letters(
      @RotatingKey("letters") Reencryptor keys,
      DataSource database,
      ObjectProvider<LongConsumer> observer) {
    JdbcColumn<Long> column =
        JdbcColumn.of(database, "letter", "id", Long.class, "body")
            .withAssociatedData(
                id -> {
                  observer.ifAvailable(each -> each.accept(id));
                  return new byte[0];
                });
    return Reencryption.of(keys, column).withBatch(2);
  }
}
