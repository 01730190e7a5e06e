package dev.latchkey.jpa.shop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.test.LatchkeyTest;
import jakarta.persistence.EntityManager;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.data.jpa.test.autoconfigure.DataJpaTest;

/** Rows that a script inserts in plaintext, with the property that the manual names for them. */
@LatchkeyTest
@DataJpaTest(
    properties = {
      "latchkey.fields.accept-plaintext=true",
      "spring.jpa.defer-datasource-initialization=true",
      "spring.sql.init.data-locations=classpath:seeded-members.sql"
    })
final class SeededRowsTests {

  @Autowired EntityManager entities;

  @Test
  void findsSeededRowsNextToEncryptedOnesAlsoAfterAnUpdate() {
    entities.persist(new Member(2, "saved@example.com"));

    assertThat(withEmail("seeded@example.com")).containsExactly(1L);
    assertThat(withEmail("saved@example.com")).containsExactly(2L);

    entities.find(Member.class, 1L).email = "changed@example.com";

    assertThat(withEmail("changed@example.com")).containsExactly(1L);
    assertThat(withEmail("seeded@example.com")).isEmpty();
  }

  private List<Long> withEmail(String email) {
    return entities
        .createQuery("select id from Member where email = :email", Long.class)
        .setParameter("email", email)
        .getResultList();
  }
}
