package dev.latchkey.secret.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SecretFieldsTests {

  private static final Map<String, Object> NESTED =
      Map.of("db", Map.of("user", "shop", "port", 5432, "hosts", List.of("a", "b")));

  @Test
  void comparesAFlatFieldWithANestedOne() {
    SecretFields fields = new SecretFields(NESTED);

    assertThat(fields.differs("db.user", "other")).isTrue();
    assertThat(fields.differs("db.hosts[1]", "a")).isTrue();
    assertThat(fields.differs("db", "text")).isTrue();
    assertThat(fields.differs("db.port", "5432")).isFalse();
    assertThat(fields.differs("db.password", "new")).isFalse();
  }

  @Test
  void addsNothingThatANestedFieldHas() {
    SecretFields fields = new SecretFields(NESTED);

    assertThat(fields.add("db.user", "other")).isFalse();
    fields.replace("db.port", "5432");

    assertThat(fields.hasChanged()).isFalse();
  }

  @Test
  void replacesANestedValueWhereItIs() {
    SecretFields fields = new SecretFields(NESTED);

    fields.replace("db.hosts[1]", "c");

    assertThat(fields.values())
        .isEqualTo(Map.of("db", Map.of("user", "shop", "port", 5432, "hosts", List.of("a", "c"))));
  }

  @Test
  void addsTheRestOfAnObjectWithoutHidingAFlatField() {
    SecretFields fields = new SecretFields(Map.of("db.user", "shop"));
    Map<String, Object> object = Map.of("user", "old", "port", 5432);

    assertThat(fields.differs("db", object)).isTrue();
    assertThat(fields.add("db", object)).isTrue();
    assertThat(fields.values())
        .isEqualTo(Map.of("db.user", "shop", "db", Map.of("user", "shop", "port", 5432)));

    fields.replace("db", object);

    assertThat(fields.values()).isEqualTo(Map.of("db.user", "old", "db", object));
  }

  @Test
  void copiesEachFormAndSpellingIntoAnEmptyPath() {
    Map<String, Object> source = Map.of("a.b-c", "1", "a.bC", "2", "a", Map.of("b-c", "3"));
    SecretFields fields = new SecretFields(Map.of());

    source.forEach(fields::replace);

    assertThat(fields.values()).isEqualTo(source);
  }
}
