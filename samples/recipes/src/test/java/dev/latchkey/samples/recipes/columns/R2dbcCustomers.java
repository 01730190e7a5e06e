package dev.latchkey.samples.recipes.columns;

import dev.latchkey.annotation.RotatingKey;
import dev.latchkey.fields.EncryptedColumn;
import dev.latchkey.fields.FieldCipher;
import java.util.UUID;
import org.springframework.r2dbc.core.DatabaseClient;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Mono;

@Repository
class R2dbcCustomers {

  private final EncryptedColumn<String> ibans;
  private final DatabaseClient database;

  R2dbcCustomers(@RotatingKey("customers") FieldCipher customers, DatabaseClient database) {
    this.ibans = customers.column("customer", "iban", String.class);
    this.database = database;
  }

  Mono<Void> save(UUID id, String iban) {
    return database
        .sql("insert into customer (id, iban) values (:id, :iban)")
        .bind("id", id)
        .bind("iban", ibans.boundTo(id).toText(iban))
        .then();
  }

  Mono<String> iban(UUID id) {
    return database
        .sql("select iban from customer where id = :id")
        .bind("id", id)
        .mapValue(String.class)
        .one()
        .map(ibans.boundTo(id)::fromText);
  }
}
