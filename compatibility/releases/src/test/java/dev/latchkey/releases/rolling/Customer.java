package dev.latchkey.releases.rolling;

import dev.latchkey.fields.annotation.BlindIndex;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.fields.annotation.Normalization;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A row that one version writes, and the other reads and finds. */
@Entity(name = "Customer")
class Customer {

  @Id UUID id = UUID.randomUUID();

  @Encrypted(
      value = "customers",
      index =
          @BlindIndex(
              attribute = "emailIndex",
              keyset = "index",
              normalization = Normalization.IGNORE_CASE))
  String email = "";

  @Encrypted(value = "customers", bindTo = "id")
  String iban = "DE02120300000000202051";

  @Encrypted("customers")
  BigDecimal balance = new BigDecimal("1234.500");

  @Encrypted("customers")
  OffsetDateTime seenAt = OffsetDateTime.parse("2024-02-29T12:00:01.5+05:30");

  @Encrypted("customers")
  List<String> tags = new ArrayList<>(List.of("b", "ä"));

  @Encrypted("customers")
  byte[] photo = {0, 1, -1};

  @Encrypted("customers")
  boolean verified = true;

  @Encrypted("customers")
  DayOfWeek billedOn = DayOfWeek.MONDAY;

  byte @Nullable [] emailIndex;

  /** A customer with the default values. */
  static Customer of(String email) {
    Customer customer = new Customer();
    customer.email = email;
    return customer;
  }

  String values() {
    return List.of(email, iban, balance, seenAt, tags, Arrays.toString(photo), verified, billedOn)
        .toString();
  }
}
