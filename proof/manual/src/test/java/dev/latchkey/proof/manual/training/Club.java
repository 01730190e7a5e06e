package dev.latchkey.proof.manual.training;

import dev.latchkey.fields.FieldCipherAutoConfiguration;
import dev.latchkey.hikari.HikariSecretAutoConfiguration;
import dev.latchkey.jdbc.JdbcStoreAutoConfiguration;
import dev.latchkey.jpa.EncryptedEntitiesAutoConfiguration;
import dev.latchkey.key.rotation.RotationStatus;
import dev.latchkey.reencryption.ReencryptionAutoConfiguration;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.data.jpa.autoconfigure.DataJpaRepositoriesAutoConfiguration;
import org.springframework.boot.flyway.autoconfigure.FlywayAutoConfiguration;
import org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceInitializationAutoConfiguration;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

/** An application with encrypted columns, migrations and a certificate. */
@Configuration(proxyBeanMethods = false)
@AutoConfigurationPackage
@ImportAutoConfiguration({
  DataSourceAutoConfiguration.class,
  DataSourceInitializationAutoConfiguration.class,
  FlywayAutoConfiguration.class,
  HibernateJpaAutoConfiguration.class,
  DataJpaRepositoriesAutoConfiguration.class,
  TransactionAutoConfiguration.class,
  JdbcStoreAutoConfiguration.class,
  HikariSecretAutoConfiguration.class,
  FieldCipherAutoConfiguration.class,
  EncryptedEntitiesAutoConfiguration.class,
  ReencryptionAutoConfiguration.class
})
public class Club extends WithoutDatabase {

  /** Starts the application, saves a member, prints what it has used, and stops. */
  public static void main(String[] arguments) {
    try (ConfigurableApplicationContext context = SpringApplication.run(Club.class, arguments)) {
      System.out.println(use(context));
    }
  }

  /** Saves and finds a member, and names the store. */
  public static String use(ConfigurableApplicationContext context) {
    Members members = context.getBean(Members.class);
    members.save(Member.of("ada@example.org", "founder"));
    return "Found %s, with the store %s and a certificate: %s"
        .formatted(
            members.findByEmail("ada@example.org").getFirst().email(),
            context.getBean(RotationStatus.class).store().orElseThrow(),
            context.getBean(SslBundles.class).getBundle("web").getStores().getKeyStore() != null);
  }
}
