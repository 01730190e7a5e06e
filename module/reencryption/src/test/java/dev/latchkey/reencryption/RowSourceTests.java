package dev.latchkey.reencryption;

import static dev.latchkey.reencryption.Database.H2;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.latchkey.LatchkeyException;
import dev.latchkey.reencryption.internal.jdbc.RegisteredColumn;
import dev.latchkey.test.internal.RotatingKeyset;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;

final class RowSourceTests {

  private static final Tenants TWO =
      Tenants.of(() -> List.of("a", "b"), (name, task) -> task.run());

  private final Texts texts = new Texts();
  private final JdbcColumn<Long> column =
      JdbcColumn.of(H2.dataSource(), "person", "id", Long.class, "name");

  @BeforeEach
  void createTable() {
    H2.create("(id bigint primary key, name varchar)");
  }

  @AfterEach
  void dropTable() {
    H2.execute("drop table if exists person cascade");
  }

  @Test
  void reportsUniquenessWhenTheColumnHasAConstraint() {
    assertThat(of(column).hasUniqueConstraint()).isFalse();

    H2.execute("alter table person add unique (name)");

    assertThat(of(column).hasUniqueConstraint()).isTrue();
  }

  @Test
  void claimsNothingOfADatabaseWhenTheCiphertextsAreInNoColumn() {
    Reencryption<Integer> jars = of(new Shelf().ciphertexts());

    assertThat(jars.isColumn()).isFalse();
    assertThat(jars.hasUniqueConstraint()).isFalse();
    assertThat(jars.database()).isEmpty();
    assertThat(jars.asColumn("jars", () -> 0, Optional::empty)).isEmpty();
  }

  @Test
  void registersAPartForEachTenantWhenTheCiphertextsAreInAColumn() {
    Reencryption<Long> names = of(column.withTenants(TWO));
    RegisteredColumn registered = names.asColumn("names", () -> 0, Optional::empty).orElseThrow();

    assertThat(names.isColumn()).isTrue();
    assertThat(registered.data()).isEqualTo("names");
    assertThat(registered.parts().get())
        .hasSize(2)
        .allSatisfy(part -> assertThat(part.hidden().get()).isEmpty());
  }

  @Test
  void marksAPartAsHiddenWhenAViewFiltersItsRows() {
    H2.execute("create view people as select id, name from person where id > 0");
    RegisteredColumn registered =
        of(JdbcColumn.of(H2.dataSource(), "people", "id", Long.class, "name"))
            .asColumn("names", () -> 0, Optional::empty)
            .orElseThrow();

    assertThat(registered.parts().get()).hasSize(1);
    assertThat(registered.parts().get().get(0).hidden().get().orElseThrow())
        .hasMessageContaining("is a view that filters rows");
  }

  @Test
  void namesTheDatabaseWhenThereAreNoTenants() {
    assertThat(of(column).database()).hasValue(new DatabaseName(H2.dataSource()));
    assertThat(of(column.withTenants(TWO)).database()).isEmpty();
  }

  @Test
  void namesNoDatabaseWhenTheDataSourceRoutes() {
    AbstractRoutingDataSource router =
        new AbstractRoutingDataSource() {
          @Override
          protected Object determineCurrentLookupKey() {
            return "a";
          }
        };
    router.setTargetDataSources(Map.of("a", H2.dataSource()));
    router.afterPropertiesSet();

    assertThat(of(JdbcColumn.of(router, "person", "id", Long.class, "name")).database()).isEmpty();
  }

  @Test
  void acceptsNoPlaintextWhenTheReencryptorKnowsOnlyCiphertexts() {
    assertThat(of(column).acceptsPlaintext()).isFalse();
  }

  @Test
  void refusesToListRowsWhenTheyBelongToSeveralTenants() {
    assertThatExceptionOfType(LatchkeyException.class)
        .isThrownBy(() -> column.withTenants(TWO).after(null, 1))
        .withMessageContaining("The rows of person.name belong to several tenants");
  }

  @Test
  void selectsEveryTenantWhenItCountsTheirRows() {
    List<String> selected = new ArrayList<>();
    Tenants tenants =
        Tenants.perTransaction(() -> List.of("a", "b"), (name, connection) -> selected.add(name));

    assertThat(column.withTenants(tenants).count()).hasValue(0);
    assertThat(selected).containsOnly("a", "b");
  }

  @Test
  void countsATextWhenItIsThePrefixBrokenByWhitespace() {
    H2.execute("insert into person values (1, '01 0a0b0c0d'), (2, '01 0a0b0c0e')");
    HexFormat hex = HexFormat.of();

    assertThat(
            column
                .asText(hex::parseHex, hex::formatHex)
                .countStartingWith(hex.parseHex("010a0b0c0d")))
        .hasValue(1);
  }

  @Test
  void readsNoRowWhenTheCiphertextsCountByPrefix() {
    assertThat(of(new SelfCounting()).count(RotatingKeyset.ID, texts.primaryKeyId())).isEqualTo(7);
  }

  private <I> Reencryption<I> of(Ciphertexts<I> ciphertexts) {
    return Reencryption.of(texts, ciphertexts);
  }

  private static final class SelfCounting implements Ciphertexts<Integer> {

    @Override
    public Iterator<Ciphertext<Integer>> after(@Nullable Integer position, int batch) {
      throw new AssertionError("Rows were read");
    }

    @Override
    public int replace(List<Replacement<Integer>> replacements) {
      throw new AssertionError("Rows were written");
    }

    @Override
    public OptionalLong countStartingWith(byte[] prefix) {
      return OptionalLong.of(7);
    }
  }
}
