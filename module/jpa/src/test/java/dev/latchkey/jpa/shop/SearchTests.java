package dev.latchkey.jpa.shop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.annotation.RotatingKey;
import dev.latchkey.fields.BlindIndex;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.key.rotation.internal.Rotator;
import jakarta.persistence.EntityManager;
import java.time.LocalDate;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.data.jpa.test.autoconfigure.DataJpaTest;

@DataJpaTest
class SearchTests {

  @Autowired EntityManager entities;
  @Autowired Members members;
  @Autowired RotationService keysets;

  @RotatingKey("customers-index")
  BlindIndex index;

  @Test
  void findsByAnEncryptedAttribute() {
    Member alice = new Member(1, "Alice@example.com");
    alice.birth.date = LocalDate.of(2000, 2, 29);
    members.saveAndFlush(alice);
    members.saveAndFlush(new Member(2, null));
    entities.clear();

    assertThat(members.findByEmailIndexIn(index.of("alice@example.com")))
        .extracting(member -> member.email)
        .containsExactly("Alice@example.com");
    assertThat(members.findByBirthDateIndexIn(index.of(LocalDate.of(2000, 2, 29)))).hasSize(1);
    assertThat(members.findByEmailIndexIn(index.of("bob@example.com"))).isEmpty();

    members.findById(1L).orElseThrow().email = "bob@example.com";
    members.flush();
    entities.clear();
    assertThat(members.findByEmailIndexIn(index.of("bob@example.com"))).hasSize(1);
    assertThat(members.findByEmailIndexIn(index.of("alice@example.com"))).isEmpty();

    members.findById(1L).orElseThrow().email = null;
    members.flush();
    entities.clear();
    assertThat(members.findById(1L).orElseThrow().emailIndex).isNull();
  }

  @Test
  void findsRowsFromBeforeARotation() {
    members.saveAndFlush(new Member(1, "alice@example.com"));
    Rotator rotator = keysets.find("customers-index").orElseThrow();
    rotator.perform(KeyAction.ROTATE, null, true, "unknown");
    members.saveAndFlush(new Member(2, "alice@example.com"));

    assertThat(members.findByEmailIndexIn(index.of("alice@example.com"))).hasSize(2);
  }
}
