package dev.latchkey.programs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.crypto.tink.Aead;
import dev.latchkey.annotation.RotatingKey;
import dev.latchkey.keyset.KeyState;
import dev.latchkey.keyset.KeysetId;
import dev.latchkey.keyset.Reencryptor;
import dev.latchkey.reencryption.Census;
import dev.latchkey.reencryption.JdbcColumn;
import dev.latchkey.reencryption.Reencryption;
import dev.latchkey.rotation.Freshness;
import dev.latchkey.rotation.KeyCensus;
import dev.latchkey.rotation.KeysetStatus;
import dev.latchkey.rotation.NextStep;
import dev.latchkey.rotation.RotationEvent;
import dev.latchkey.rotation.RotationStatus;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.webmvc.test.autoconfigure.AutoConfigureMockMvc;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;
import org.springframework.http.MediaType;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.test.web.servlet.assertj.MvcTestResult;

/** An application that uses keysets as the documentation of a4345fa describes. */
@SpringBootTest(
    properties = {
      "latchkey.keysets.customers.template=AES256_GCM",
      "latchkey.keysets.letters.template=AES256_GCM",
      "latchkey.keysets.tokens.template=JWT_ES256",
      "latchkey.keysets.tokens.jwks.path=/.well-known/jwks.json",
      "management.endpoints.web.exposure.include=rotation",
      "management.endpoint.rotation.access=unrestricted"
    })
@AutoConfigureMockMvc(addFilters = false)
@Import(KeysetProgramTests.Beans.class)
@SuppressWarnings("deprecation")
class KeysetProgramTests {

  private static final byte[] TEXT = "text".getBytes(UTF_8);
  private static final byte[] NONE = {};

  @RotatingKey("orders")
  private Aead orders;

  @RotatingKey("orders")
  private Reencryptor reencryptor;

  @RotatingKey("orders")
  private dev.latchkey.key.live.Reencryptor successor;

  @RotatingKey("customers")
  private Aead customers;

  @Autowired private Reencryption<Long> ibans;
  @Autowired private List<KeyCensus> censuses;
  @Autowired private RotationStatus status;
  @Autowired private Beans beans;
  @Autowired private JdbcTemplate database;
  @Autowired private MockMvcTester http;

  @Test
  void renewsACiphertextAfterARotation() throws Exception {
    byte[] old = orders.encrypt(TEXT, NONE);
    assertThat(reencryptor.needsRenewal(old)).isFalse();

    rotate("orders");
    byte[] renewed = reencryptor.renew(old, NONE);

    assertThat(reencryptor.needsRenewal(old)).isTrue();
    assertThat(reencryptor.isUnderPrimaryKey(old)).isFalse();
    assertThat(reencryptor.isUnderPrimaryKey(renewed)).isTrue();
    assertThat(reencryptor.leavesId(reencryptor.primaryKeyId())).isTrue();
    assertThat(orders.decrypt(renewed, NONE)).isEqualTo(TEXT);
    assertThat(successor).isSameAs(reencryptor);
  }

  @Test
  void listenersReceiveEachEventOnce() {
    KeysetId keyset = new KeysetId("shop", "orders");
    long previous = rotate("orders");

    assertThat(beans.events)
        .containsOnlyOnce(
            new RotationEvent.KeysetRotated(keyset, reencryptor.primaryKeyId(), previous),
            new RotationEvent.KeyStateChanged(keyset, previous, KeyState.ACTIVE, KeyState.RETIRED));
    assertThat(beans.events).filteredOn(RotationEvent.KeysetCreated.class::isInstance).hasSize(4);
  }

  @Test
  void censusPreventsTheEndOfAKey() {
    long key = rotate("letters");

    beans.letters.put(key, 3L);
    assertThat(post("letters", "schedule-destroy", key))
        .hasStatus(409)
        .bodyText()
        .contains("3 things");
    beans.letters.clear();
    assertThat(post("letters", "schedule-destroy", key)).hasStatus(200);
  }

  @Test
  void reencryptionIsACensusUntilItHasRun() throws Exception {
    database.execute("create table customer (id bigint primary key, iban varbinary(100))");
    database.update("insert into customer values (1, ?)", (Object) customers.encrypt(TEXT, NONE));
    long key = rotate("customers");
    KeyCensus census = ibans;

    assertThat(censuses).contains(census);
    assertThat(census.count(new KeysetId("shop", "customers"), key)).isOne();
    assertThat(ibans.census()).isEqualTo(new Census(Map.of(key, 1L), 0));
    assertThat(post("customers", "schedule-destroy", key))
        .hasStatus(409)
        .bodyText()
        .contains("1 rows of customer.iban");

    assertThat(ibans.run().renewed()).isOne();
    assertThat(ibans.census().under(key)).isZero();
    assertThat(post("customers", "schedule-destroy", key)).hasStatus(200);
  }

  @Test
  void statusIsCurrentAtEachCall() throws Exception {
    long rotations = status.keysets().get("orders").counts().rotations();
    rotate("orders");
    long key = reencryptor.keyId(orders.encrypt(TEXT, NONE)).orElseThrow();

    KeysetStatus keyset = status.keyset("orders").orElseThrow();
    assertThat(keyset.counts().rotations()).isEqualTo(rotations + 1);
    assertThat(keyset.usage().get(key).protectedCount()).isOne();
    assertThat(keyset.next().action()).isEqualTo(NextStep.Action.PROMOTE);
    assertThat(keyset.frozen()).isFalse();
    assertThat(keyset.definition().id()).isEqualTo(new KeysetId("shop", "orders"));
    assertThat(keyset.definition().policy().period()).hasDays(90);
    assertThat(status.store()).contains("memory");
    assertThat(status.freshness().map(Freshness::state)).contains(Freshness.State.PROVEN);
  }

  @Test
  void starterServesTheJwkSet() {
    assertThat(http.get().uri("/.well-known/jwks.json"))
        .hasStatusOk()
        .bodyJson()
        .extractingPath("keys")
        .asArray()
        .hasSize(2);
  }

  /** Returns the key that was active before. */
  private long rotate(String keyset) {
    long active = status.keyset(keyset).orElseThrow().metadata().active().id();
    assertThat(post(keyset, "{\"action\": \"rotate\"}")).hasStatusOk();
    return active;
  }

  private MvcTestResult post(String keyset, String action, long key) {
    return post(keyset, "{\"action\": \"%s\", \"key\": \"%s\"}".formatted(action, key));
  }

  private MvcTestResult post(String keyset, String json) {
    return http.post()
        .uri("/actuator/rotation/" + keyset)
        .contentType(MediaType.APPLICATION_JSON)
        .content(json)
        .exchange();
  }

  static class Beans {

    final List<RotationEvent> events = new CopyOnWriteArrayList<>();
    final Map<Long, Long> letters = new ConcurrentHashMap<>();

    @EventListener
    void record(RotationEvent event) {
      events.add(event);
    }

    @Bean
    KeyCensus letters() {
      return (KeysetId keyset, long key) ->
          keyset.name().equals("letters") ? letters.getOrDefault(key, 0L) : 0;
    }

    @Bean
    Reencryption<Long> ibans(@RotatingKey("customers") Reencryptor keys, DataSource database) {
      return Reencryption.of(keys, JdbcColumn.of(database, "customer", "id", Long.class, "iban"));
    }
  }
}
