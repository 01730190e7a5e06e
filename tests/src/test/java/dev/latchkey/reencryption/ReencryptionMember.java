package dev.latchkey.reencryption;

import dev.latchkey.annotation.RotatingKey;
import dev.latchkey.key.live.Reencryptor;
import javax.sql.DataSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;

/** One of several instances of an application. */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
class ReencryptionMember {

  static final int BATCH = 50;

  public static void main(String[] args) {
    SpringApplication.run(ReencryptionMember.class, args);
  }

  @Bean
  Reencryption<Long> ibans(@RotatingKey("customers") Reencryptor customers, DataSource dataSource) {
    return ibans(customers, dataSource, BATCH);
  }

  static Reencryption<Long> ibans(Reencryptor customers, DataSource dataSource, int batch) {
    return Reencryption.of(
            customers, JdbcColumn.of(dataSource, "account", "id", Long.class, "iban"))
        .withBatch(batch);
  }

  @EventListener
  void started(ApplicationReadyEvent event) {
    System.out.println(
        "port "
            + event.getApplicationContext().getEnvironment().getProperty("local.server.port", "0"));
  }
}
