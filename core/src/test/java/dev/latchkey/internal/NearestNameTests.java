package dev.latchkey.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NearestNameTests {

  @ParameterizedTest
  @CsvSource({
    "oders, orders",
    "ORDERS, orders",
    "orders-bd, orders-db",
    "order-data, orders-data",
    "orderdata, order-data",
    "pasword, password",
    "tls.cert, tls.crt",
    "AES256_GMC, AES256_GCM",
    "latchkey.rotaton.drian, latchkey.rotation.drain",
    "latchkey.redis.secrte, latchkey.redis.secret"
  })
  void findsANameWithTypos(String typo, String name) {
    assertThat(NearestName.of(typo, List.of("unrelated", name))).contains(name);
  }

  @ParameterizedTest
  @CsvSource({
    "orders-mq, orders-db",
    "billing-db, orders-db",
    "orders, orders-db",
    "a, b",
    "tls.key, tls.crt",
    "AES256_XTS, AES256_GCM",
    "latchkey.refresh.every, latchkey.refresh.interval",
    "latchkey.redis.username-field, latchkey.kafka.username-field",
    "latchkey.keysets.orders.rotation.every, latchkey.keysets.orders.rotation.period"
  })
  void findsNothingWhenOnlyOtherWordsAreTheSame(String typo, String name) {
    assertThat(NearestName.of(typo, List.of("unrelated", name))).isEmpty();
  }

  @Test
  void findsNothingForVeryLongText() {
    assertThat(NearestName.of("orders" + "s".repeat(1_000_000), List.of("orders"))).isEmpty();
  }

  @Test
  void prefersTheNameWithFewerTypos() {
    assertThat(NearestName.of("invoicse", List.of("invoicing", "invoices"))).contains("invoices");
  }
}
