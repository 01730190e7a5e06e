package dev.latchkey.releases.accounts;

import jakarta.persistence.EntityManagerFactory;
import java.util.Map;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;

/** Stores accounts with JPA. */
@EnableAutoConfiguration(
    excludeName =
        "org.springframework.boot.data.jdbc.autoconfigure.DataJdbcRepositoriesAutoConfiguration")
public class AccountApplication {

  public static ConfigurableApplicationContext start(
      Map<String, Object> properties, String... arguments) {
    SpringApplication application = new SpringApplication(AccountApplication.class);
    application.setAdditionalProfiles("accounts");
    application.setDefaultProperties(properties);
    return application.run(arguments);
  }

  public static void insert(ApplicationContext application, Account account) {
    application
        .getBean(EntityManagerFactory.class)
        .runInTransaction(entities -> entities.persist(account));
  }
}
