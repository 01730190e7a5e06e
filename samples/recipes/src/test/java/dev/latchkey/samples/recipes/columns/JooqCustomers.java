package dev.latchkey.samples.recipes.columns;

import dev.latchkey.annotation.RotatingKey;
import dev.latchkey.fields.EncryptedColumn;
import dev.latchkey.fields.FieldCipher;
import java.util.Optional;
import java.util.UUID;
import org.jooq.Converter;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.impl.DSL;
import org.jooq.impl.SQLDataType;
import org.springframework.stereotype.Repository;

@Repository
class JooqCustomers {

  private static final Field<UUID> ID = DSL.field("id", SQLDataType.UUID);

  private final Field<String> iban;
  private final DSLContext database;

  JooqCustomers(@RotatingKey("customers") FieldCipher customers, DSLContext database) {
    EncryptedColumn<String> ibans = customers.column("customer", "iban", String.class);
    this.iban =
        DSL.field(
            "iban",
            SQLDataType.VARCHAR.asConvertedDataType(
                Converter.ofNullable(String.class, String.class, ibans::fromText, ibans::toText)));
    this.database = database;
  }

  void save(UUID id, String value) {
    database.insertInto(DSL.table("customer")).set(ID, id).set(iban, value).execute();
  }

  Optional<String> iban(UUID id) {
    return database.select(iban).from("customer").where(ID.eq(id)).fetchOptional(iban);
  }
}
