package dev.latchkey.samples.fields;

import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Saves a customer, shows what the database contains, and finds the customer by email address. */
@SpringBootApplication
public class FieldsApplication {

  public static void main(String[] args) {
    SpringApplication.run(FieldsApplication.class, args);
  }

  @Bean
  CommandLineRunner demo(Customers customers, JdbcClient jdbc) {
    return args -> {
      customers.save(new Customer("alice@example.com", "DE02120300000000202051"));
      System.out.println(
          "The database contains " + jdbc.sql("select * from customer").query().listOfRows());
      customers
          .findByEmail("alice@example.com")
          .ifPresent(found -> System.out.println("Found " + found.email + " with " + found.iban));
    };
  }
}
