package dev.latchkey.reencryption;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.test.internal.database.PostgresServer;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

class DatabaseNameIntegrationTests {

  @Test
  void namesPostgresByItsClusterUnlessThatIsDenied() {
    PostgresServer postgres = PostgresServer.shared();
    postgres.execute("create database named");
    postgres.execute("create user naming password 'secret'");
    postgres.execute("create user revoking superuser password 'secret'");
    String url = "jdbc:postgresql://127.0.0.1:%s/named".formatted(postgres.port());
    DatabaseName name = new DatabaseName(new DriverManagerDataSource(url, "naming", "secret"));
    DataSource other =
        new DriverManagerDataSource(url.replace("127.0.0.1", "localhost"), "revoking", "secret");

    assertThat(name.get())
        .isEqualTo(new DatabaseName(other).get())
        .get()
        .asString()
        .matches("named of server \\d+");

    new JdbcTemplate(other).execute("revoke execute on function pg_control_system() from public");
    assertThat(name.get()).contains("named");
  }

  @Test
  void givesAnEmbeddedDatabaseNoName() {
    assertThat(new DatabaseName(new DriverManagerDataSource("jdbc:h2:mem:unnamed")).get())
        .isEmpty();
  }
}
