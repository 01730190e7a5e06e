package dev.latchkey.programs;

import static org.assertj.core.api.Assertions.assertThat;

import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** An application that uses Latchkey without a database or a server. */
class StarterTests {

  @Test
  void starterNeedsNeitherJdbcNorWeb() {
    new ApplicationContextRunner()
        .withPropertyValues(
            "latchkey.store.type=memory", "latchkey.keysets.orders.template=AES256_GCM")
        .withClassLoader(
            new FilteredClassLoader(
                "org.springframework.jdbc",
                "org.springframework.boot.jdbc",
                "org.springframework.web.servlet",
                "jakarta.servlet",
                "com.zaxxer"))
        .withUserConfiguration(Shop.class)
        .run(
            context -> assertThat(context).hasBean("ordersAead").doesNotHaveBean(DataSource.class));
  }
}
