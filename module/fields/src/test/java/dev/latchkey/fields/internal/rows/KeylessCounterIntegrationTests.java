package dev.latchkey.fields.internal.rows;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.fields.annotation.Plaintext;
import dev.latchkey.fields.internal.mapping.AttributeColumn;
import dev.latchkey.fields.internal.mapping.AttributeDescription;
import dev.latchkey.fields.internal.value.StoredForm;
import dev.latchkey.test.internal.database.MariaDbServer;
import dev.latchkey.test.internal.database.PostgresServer;
import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

class KeylessCounterIntegrationTests {

  @ParameterizedTest
  @CsvSource({"true, bytea, BYTES", "true, text, TEXT", "false, blob, BYTES", "false, text, TEXT"})
  void countsAsEncryptedWhatAReadTakesForACiphertext(
      boolean isPostgres, String type, StoredForm form) throws SQLException {
    DataSource database =
        isPostgres
            ? new DriverManagerDataSource(PostgresServer.shared().url(), "postgres", "")
            : new DriverManagerDataSource(MariaDbServer.shared().url(), "root", "");
    JdbcClient jdbc = JdbcClient.create(database);
    String table = "counted_" + type;
    jdbc.sql("create table %s (scan %s)".formatted(table, type)).update();
    jdbc.sql("insert into %s values (null)".formatted(table)).update();
    List<String> values =
        List.of("lk:AAAA", "LK:AAAA", "lk", "", "\1", "\1" + "ü".repeat(20), "a".repeat(40));
    for (String each : values) {
      jdbc.sql("insert into %s values (?)".formatted(table))
          .param(form == StoredForm.TEXT ? each : each.getBytes(UTF_8))
          .update();
    }
    long encrypted =
        values.stream().filter(each -> form.isCiphertext(each.getBytes(UTF_8))).count();

    assertThat(new KeylessCounter(scan(table, form), database).count())
        .isEqualTo(new KeylessCounter.Counts(values.size() - encrypted, encrypted, 0));
  }

  private static AttributeDescription scan(String table, StoredForm form) {
    return new AttributeDescription(
        "Customer.scan",
        byte[].class,
        new AttributeDescription.Place(null, table, "scan", List.of("id"), true),
        new AttributeDescription.Encryption("customers", null, "", Plaintext.ACCEPT, null),
        new AttributeDescription.Storage(form, AttributeColumn.Mapping.PLAIN, null),
        null,
        null,
        new AttributeDescription.Review(null, null, List.of()),
        List.of(),
        null);
  }
}
