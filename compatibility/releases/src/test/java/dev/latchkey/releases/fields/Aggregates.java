package dev.latchkey.releases.fields;

import dev.latchkey.fields.annotation.Encrypted;
import java.util.List;
import org.springframework.data.annotation.Id;
import org.springframework.data.relational.core.mapping.Column;
import org.springframework.data.relational.core.mapping.Embedded;
import org.springframework.data.relational.core.mapping.Table;

/** The Spring Data JDBC aggregates of the recordings. Each starts with the recorded values. */
public final class Aggregates {

  static final String SCHEMA =
      """
      create table supplier (id bigint primary key, iban varchar(255), logo varbinary(255), home_street varchar(255));
      create table depot (supplier bigint, supplier_key int, door_code varchar(255));
      create table billing."Carrier" (id bigint primary key, "Tax Number" varchar(255));
      """;

  private Aggregates() {}

  public static List<Object> all() {
    return List.of(new Supplier(), new Carrier(1L, "12/345"));
  }

  @Table
  static class Supplier {
    @Id Long id = 1L;

    @Encrypted("customers")
    String iban = Values.TEXT;

    @Encrypted("customers")
    byte[] logo = {0, 1, -1, 127};

    @Embedded.Nullable(prefix = "home_")
    Place home = new Place("1 Main Street");

    List<Depot> depots = List.of(new Depot("0000"));
  }

  record Place(@Encrypted("customers") String street) {}

  record Depot(@Encrypted("customers") String doorCode) {}

  @Table(schema = "BILLING", name = "Carrier")
  record Carrier(@Id Long id, @Encrypted("customers") @Column("Tax Number") String taxNumber) {}
}
