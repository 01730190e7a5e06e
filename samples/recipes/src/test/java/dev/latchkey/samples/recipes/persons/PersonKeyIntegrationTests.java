package dev.latchkey.samples.recipes.persons;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.crypto.tink.Aead;
import dev.latchkey.actuate.RotationEndpoint;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.OptimisticLockException;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Arrays;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

/** Uses the entity on PostgreSQL, with a pool of one connection. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PersonKeyIntegrationTests {

  private static final byte[] EVENT = {1, 2, 3};

  private static final byte[] TOPIC = {4};

  private final EmbeddedPostgres server;
  private final ConfigurableApplicationContext application;
  private final EntityManagerFactory database;

  PersonKeyIntegrationTests() throws IOException {
    server = EmbeddedPostgres.start();
    application =
        new SpringApplicationBuilder(Shop.class)
            .properties(
                "latchkey.keysets.persons.template=AES256_GCM",
                "latchkey.store.type=memory",
                "management.endpoints.web.exposure.include=rotation",
                "spring.datasource.url=" + server.getJdbcUrl("postgres", "postgres"),
                "spring.datasource.hikari.maximum-pool-size=1",
                "spring.jpa.hibernate.ddl-auto=create")
            .run();
    database = application.getBean(EntityManagerFactory.class);
  }

  @AfterAll
  void close() throws IOException {
    application.close();
    server.close();
  }

  @Test
  void forgetsOnePersonForGoodAndKeepsTheOthers() throws Exception {
    UUID ann = signUp();
    UUID bob = signUp();
    byte[] ofAnn = aead(ann).encrypt(EVENT, TOPIC);
    byte[] ofBob = aead(bob).encrypt(EVENT, TOPIC);
    PersonKey stale = load(ann);
    PersonKey second = new PersonKey(ann);

    database.runInTransaction(entities -> entities.find(PersonKey.class, ann).forget());

    assertThatThrownBy(() -> database.runInTransaction(entities -> entities.merge(stale)))
        .isInstanceOf(OptimisticLockException.class);
    assertThatThrownBy(() -> database.runInTransaction(entities -> entities.persist(second)))
        .hasStackTraceContaining("person_key_pkey");
    renew(ann);
    assertThat(load(ann).aead()).isEmpty();
    assertThat(aead(bob).decrypt(ofBob, TOPIC)).isEqualTo(EVENT);
    assertThatThrownBy(() -> aead(bob).decrypt(ofAnn, TOPIC))
        .isInstanceOf(GeneralSecurityException.class);
  }

  @Test
  void keepsTheKeyWhenTheErasureIsRolledBack() throws Exception {
    UUID ann = signUp();
    byte[] event = aead(ann).encrypt(EVENT, TOPIC);

    assertThatThrownBy(
            () ->
                database.runInTransaction(
                    entities -> {
                      entities.find(PersonKey.class, ann).forget();
                      entities.flush();
                      throw new IllegalStateException("the rest fails");
                    }))
        .hasMessage("the rest fails");

    assertThat(aead(ann).decrypt(event, TOPIC)).isEqualTo(EVENT);
  }

  @Test
  void readsEarlierEventsAfterACompromiseWhoseKeyReadsNoLaterOnes() throws Exception {
    UUID ann = signUp();
    Aead stolen = aead(ann);
    byte[] earlier = stolen.encrypt(EVENT, TOPIC);
    byte[] before = stored(ann);
    RotationEndpoint actions = application.getBean(RotationEndpoint.class);

    actions.perform("persons", "compromise", /* key= */ null, /* force= */ true);
    actions.perform("persons", "reencrypt", /* key= */ null, /* force= */ false);
    await().atMost(Duration.ofMinutes(1)).until(() -> !Arrays.equals(stored(ann), before));
    renew(ann);

    byte[] later = aead(ann).encrypt(EVENT, TOPIC);
    assertThat(aead(ann).decrypt(earlier, TOPIC)).isEqualTo(EVENT);
    assertThatThrownBy(() -> stolen.decrypt(later, TOPIC))
        .isInstanceOf(GeneralSecurityException.class);
  }

  private UUID signUp() throws GeneralSecurityException {
    PersonKey key = new PersonKey(UUID.randomUUID());
    database.runInTransaction(entities -> entities.persist(key));
    return key.person;
  }

  private void renew(UUID person) throws GeneralSecurityException {
    PersonKey key = load(person);
    key.renew();
    database.runInTransaction(entities -> entities.merge(key));
  }

  private PersonKey load(UUID person) {
    return database.callInTransaction(entities -> entities.find(PersonKey.class, person));
  }

  private Aead aead(UUID person) throws GeneralSecurityException {
    return load(person).aead().orElseThrow();
  }

  private byte[] stored(UUID person) {
    return application
        .getBean(JdbcTemplate.class)
        .queryForObject("select keyset from person_key where person = ?", byte[].class, person);
  }

  @EnableAutoConfiguration
  static class Shop {}
}
