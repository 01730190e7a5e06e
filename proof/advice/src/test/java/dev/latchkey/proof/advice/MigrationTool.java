package dev.latchkey.proof.advice;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.proof.advice.schema.Database;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import liquibase.exception.LiquibaseException;
import liquibase.integration.spring.SpringLiquibase;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.FlywayException;
import org.springframework.core.io.DefaultResourceLoader;

/**
 * Runs a saved file as it is, with the tool's default settings unless the file asks for another.
 */
enum MigrationTool {
  FLYWAY {
    @Override
    void run(Path file, Database database) throws IOException {
      boolean locks = !Files.readString(file).contains("transactional-lock=false");
      Flyway flyway =
          Flyway.configure()
              .configuration(Map.of("flyway.postgresql.transactional.lock", String.valueOf(locks)))
              .dataSource(database.dataSource())
              .locations("filesystem:" + file.getParent())
              .baselineOnMigrate(true)
              .baselineVersion("0")
              .load();
      try {
        assertThat(flyway.migrate().migrationsExecuted).isPositive();
      } catch (FlywayException ex) {
        flyway.repair(); // else it refuses another attempt
        throw ex;
      }
    }
  },

  LIQUIBASE {
    @Override
    void run(Path file, Database database) {
      SpringLiquibase liquibase = new SpringLiquibase();
      liquibase.setAnalyticsEnabled(false);
      liquibase.setDataSource(database.dataSource());
      liquibase.setResourceLoader(new DefaultResourceLoader());
      liquibase.setChangeLog("file:" + file);
      try {
        liquibase.afterPropertiesSet();
      } catch (LiquibaseException ex) {
        throw new IllegalStateException(ex);
      }
    }
  };

  abstract void run(Path file, Database database) throws IOException;
}
