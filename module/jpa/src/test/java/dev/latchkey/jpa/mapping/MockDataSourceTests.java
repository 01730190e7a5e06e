package dev.latchkey.jpa.mapping;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

import dev.latchkey.fields.annotation.BlindIndex;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.jpa.Entities;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;

/** An application's test may replace its database with a mock, which has no connections. */
class MockDataSourceTests {

  @Entity(name = "Member")
  static class Member {

    @Id Long id;

    @Encrypted(value = "customers", index = @BlindIndex(keyset = "index"))
    String email;
  }

  @Test
  void startsWhenTheDataSourceIsAMock() {
    Entities.with(Member.class)
        .withBean(DataSource.class, () -> mock(DataSource.class))
        .withPropertyValues(
            "latchkey.keysets.index.template=HMAC_SHA256_PRF",
            "spring.jpa.hibernate.ddl-auto=none",
            "spring.jpa.database-platform=org.hibernate.dialect.H2Dialect",
            "spring.jpa.properties.hibernate.boot.allow_jdbc_metadata_access=false")
        .run(context -> assertThat(context).hasNotFailed());
  }
}
