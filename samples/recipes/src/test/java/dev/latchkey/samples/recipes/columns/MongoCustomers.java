package dev.latchkey.samples.recipes.columns;

import dev.latchkey.annotation.RotatingKey;
import dev.latchkey.fields.EncryptedColumn;
import dev.latchkey.fields.FieldCipher;
import java.util.List;
import org.bson.types.Binary;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.data.mongodb.core.CollectionOptions;
import org.springframework.data.mongodb.core.convert.MongoCustomConversions;
import org.springframework.data.mongodb.core.schema.JsonSchemaObject.Type;
import org.springframework.data.mongodb.core.schema.JsonSchemaProperty;
import org.springframework.data.mongodb.core.schema.MongoJsonSchema;

@Configuration(proxyBeanMethods = false)
class MongoCustomers {

  record Customer(String id, String iban) {}

  record IbanOnly(String iban) {}

  /** Create the collection with these options, so that the server refuses plaintext. */
  static CollectionOptions collectionOptions() {
    return CollectionOptions.empty()
        .schema(
            MongoJsonSchema.builder()
                .property(JsonSchemaProperty.named("iban").ofType(Type.binaryType()))
                .build());
  }

  @Bean
  MongoCustomConversions mongoCustomConversions(@RotatingKey("customers") FieldCipher customers) {
    EncryptedColumn<String> ibans = customers.column("customer", "iban", String.class);
    return MongoCustomConversions.create(
        conversions ->
            conversions.configurePropertyConversions(
                properties -> {
                  for (Class<?> type : List.of(Customer.class, IbanOnly.class)) {
                    properties
                        .registerConverter(type, "iban", String.class)
                        .writing(iban -> iban == null ? null : new Binary(ibans.toBytes(iban)))
                        .reading(
                            stored -> stored == null ? null : ibans.fromBytes(stored.getData()));
                  }
                }));
  }
}
