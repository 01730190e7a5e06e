package dev.latchkey.command.encryptcolumn.internal;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.latchkey.fields.annotation.BlindIndex;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.fields.internal.mapping.AttributeDescription;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.hibernate.boot.model.naming.Identifier;
import org.hibernate.boot.model.naming.PhysicalNamingStrategy;
import org.hibernate.boot.model.naming.PhysicalNamingStrategySnakeCaseImpl;
import org.hibernate.boot.model.naming.PhysicalNamingStrategyStandardImpl;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.mock.env.MockEnvironment;

class EncryptedAttributesTests {

  @TempDir private Path classes;

  private final MockEnvironment environment = new MockEnvironment();

  @interface Entity {}

  @interface AttributeOverride {}

  @interface Convert {}

  @interface MappedSuperclass {}

  @interface Id {}

  @interface Table {
    String name();

    String schema() default "";
  }

  @interface Column {
    String name() default "";

    String table() default "";
  }

  @interface Inheritance {
    InheritanceType strategy();
  }

  enum InheritanceType {
    TABLE_PER_CLASS
  }

  @MappedSuperclass
  static class Base {
    @Id Long id;

    @Encrypted("notes")
    String lastNote;
  }

  @Entity
  @Table(name = "people", schema = "shop")
  static class Person extends Base {}

  static class Employee extends Person {
    @Encrypted("notes")
    String salary;
  }

  static class Address {
    @Encrypted("notes")
    String street;
  }

  static class TwoIds {
    @Id Long shop;
    @Id Long number;

    @Encrypted("notes")
    String note;
  }

  static class BoundToNothingKnown {
    @Id Long id;

    @Encrypted(value = "notes", bindTo = "created")
    String note;
  }

  static class BoundToTime {
    @Id Long id;
    Instant created;

    @Encrypted(value = "notes", bindTo = "created")
    String note;
  }

  @Table(name = "\"order\"")
  static class InQuotedTable {
    @Id Long id;

    @Encrypted("notes")
    String note;
  }

  static class InQuotedColumn {
    @Id Long id;

    @Column(name = "`comment`")
    @Encrypted("notes")
    String note;
  }

  static class InSecondaryTable {
    @Id Long id;

    @Column(table = "details")
    @Encrypted("notes")
    String note;
  }

  @Inheritance(strategy = InheritanceType.TABLE_PER_CLASS)
  static class InTablesOfSubclasses {
    @Id Long id;

    @Encrypted("notes")
    String note;
  }

  static class OwnElements {
    @Id Long id;

    @Encrypted("notes")
    List<Address> addresses;
  }

  enum Wordy {
    SHORT,
    @JsonProperty(WithWordyEnum.LONGEST)
    LONG
  }

  static class WithWordyEnum {
    static final String LONGEST =
        "A description of the constant, which an application shows to its users as it is. The"
            + " smallest column that the command creates has too little room for it.";

    @Id Long id;

    @Encrypted("notes")
    Wordy state;
  }

  @Test
  void makesRoomForThePaddingOfAnEnum() throws IOException {
    assertThat(compiled("WithWordyEnum", "Wordy").getFirst().storage().mapping().plaintextBytes())
        .isEqualTo(WithWordyEnum.LONGEST.length() + 2);
  }

  static class OwnType {
    @Id Long id;

    @Encrypted("notes")
    Address address;
  }

  @Entity
  @Table(name = "renamed")
  @AttributeOverride
  static class WithOverriddenColumn extends Base {}

  @Entity
  static class Nested extends Base {}

  static class WithQuotedId {
    @Id
    @Column(name = "`key`")
    Long id;

    @Encrypted("notes")
    String note;
  }

  static class WithConverter {
    @Id Long id;

    @Convert
    @Encrypted("notes")
    String note;
  }

  /** Spring Data JDBC and Hibernate split this name differently. */
  static class WithAcronym {
    @Id Long id;

    @Encrypted("notes")
    String taxID;
  }

  @Entity
  @Table(name = "people", schema = "shop")
  static class SameColumn {
    @Id Long id;

    @Encrypted(value = "notes", context = "person.note")
    String lastNote;
  }

  @Entity
  @Table(name = "members")
  static class WithNamedIndexes {
    @Id Long id;

    @Encrypted(
        value = "notes",
        index = @BlindIndex(keyset = "index", column = "mailHash", nextColumn = "mailHashNext"))
    String mail;
  }

  static class OwnStrategy extends PhysicalNamingStrategyStandardImpl {}

  @Test
  void findsInheritedAttributesInTheTableOfTheEntity() throws IOException {
    environment.setProperty(
        "spring.jpa.hibernate.naming.physical-strategy",
        PhysicalNamingStrategySnakeCaseImpl.class.getName());

    List<AttributeDescription> found = compiled("Base", "Person");

    assertThat(found).extracting(Object::toString).containsExactly("shop.people.last_note");
    assertThat(found)
        .allMatch(each -> List.of("id").equals(each.place().id()) && each.keyset().equals("notes"));
    assertThat(found).allMatch(each -> each.doubt() == null);
  }

  /** A wrong guess would write ciphertexts that the application cannot read. */
  @ParameterizedTest
  @CsvSource({
    "Person Employee, its rows",
    "Address, its rows",
    "TwoIds, its rows",
    "WithQuotedId, its rows",
    "BoundToNothingKnown, what it is bound to",
    "BoundToTime, what it is bound to",
    "InQuotedTable, its table",
    "InTablesOfSubclasses, its table",
    "Base WithOverriddenColumn, its table",
    "Base Nested, its table",
    "InQuotedColumn, its column",
    "InSecondaryTable, its column",
    "WithConverter, its column",
    "WithAcronym, its column",
    "OwnType, its type",
    "OwnElements, its type",
    "Base Person SameColumn, which of its classes writes the column",
    "Base Person OwnStrategy, its naming strategy"
  })
  void leavesToTheApplicationWhatOnlyItKnows(String names, String doubt) throws IOException {
    assertThat(compiled(names.split(" ")))
        .extracting(AttributeDescription::doubt)
        .containsOnly(doubt);
  }

  @ParameterizedTest
  @CsvSource({
    "hibernate.naming.physical-strategy, shop.Names, its naming strategy",
    "hibernate.naming.implicit-strategy, shop.Names, its naming strategy",
    "properties.hibernate.physical_naming_strategy, shop.Names, its naming strategy",
    "properties.hibernate.globally_quoted_identifiers, true, its quoted names",
    "mapping-resources, shop.xml, its mappings in XML",
    "hibernate.naming.physical-strategy,"
        + " org.hibernate.boot.model.naming.PhysicalNamingStrategyStandardImpl, its column"
  })
  void leavesToTheApplicationWhatItsPropertiesRename(String property, String value, String doubt)
      throws IOException {
    environment.setProperty("spring.jpa." + property, value);

    assertThat(compiled("Base", "Person"))
        .extracting(AttributeDescription::doubt)
        .containsExactly(doubt);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"lastNote", "taxID", "addressLine1", "line1Text", "aBcDe", "URLText", "aB"})
  void namesColumnsAsHibernateDoes(String name) {
    Identifier physical =
        new PhysicalNamingStrategySnakeCaseImpl()
            .toPhysicalColumnName(Identifier.toIdentifier(name), null);

    assertThat(Naming.underscored(name)).isEqualTo(physical.getText());
  }

  @ParameterizedTest
  @ValueSource(
      classes = {
        PhysicalNamingStrategySnakeCaseImpl.class,
        PhysicalNamingStrategyStandardImpl.class
      })
  void namesIndexColumnsAsTheStrategyDoes(Class<? extends PhysicalNamingStrategy> type)
      throws Exception {
    environment.setProperty("spring.jpa.hibernate.naming.physical-strategy", type.getName());
    PhysicalNamingStrategy strategy = type.getConstructor().newInstance();

    AttributeDescription.Index index = compiled("WithNamedIndexes").get(0).index();

    assertThat(index).isNotNull();
    assertThat(index.column())
        .isEqualToIgnoringCase(
            strategy.toPhysicalColumnName(Identifier.toIdentifier("mailHash"), null).getText());
    assertThat(index.next())
        .isEqualToIgnoringCase(
            strategy.toPhysicalColumnName(Identifier.toIdentifier("mailHashNext"), null).getText());
  }

  private List<AttributeDescription> compiled(String... names) throws IOException {
    for (String name : names) {
      String file = "EncryptedAttributesTests$" + name + ".class";
      try (InputStream compiled = getClass().getResourceAsStream(file)) {
        assertThat(compiled).isNotNull();
        Files.copy(compiled, classes.resolve(file));
      }
    }
    return EncryptedAttributes.in(List.of(classes), environment);
  }
}
