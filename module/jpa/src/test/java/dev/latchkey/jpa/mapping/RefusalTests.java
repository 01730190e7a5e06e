package dev.latchkey.jpa.mapping;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.latchkey.LatchkeyException;
import dev.latchkey.fields.annotation.BlindIndex;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.jpa.Entities;
import jakarta.persistence.Column;
import jakarta.persistence.Convert;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Embeddable;
import jakarta.persistence.EmbeddedId;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.JoinColumn;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.SecondaryTable;
import jakarta.persistence.Table;
import jakarta.persistence.UniqueConstraint;
import jakarta.persistence.Version;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.commons.logging.Log;
import org.hibernate.annotations.DynamicUpdate;
import org.hibernate.annotations.JdbcTypeCode;
import org.hibernate.annotations.NaturalId;
import org.hibernate.annotations.OptimisticLockType;
import org.hibernate.annotations.OptimisticLocking;
import org.hibernate.type.SqlTypes;
import org.hibernate.type.YesNoConverter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceInitializationAutoConfiguration;
import org.springframework.boot.test.context.assertj.AssertableApplicationContext;

/** What cannot be encrypted, and fails startup. */
@Tag("slow")
class RefusalTests {

  @Entity
  static class WithId {
    @Id
    @Encrypted("customers")
    String secret;
  }

  @Embeddable
  record Key(String shop, @Encrypted("customers") String secret) {}

  @Entity
  static class WithEmbeddedId {
    @EmbeddedId Key id;
  }

  @Entity
  static class WithNaturalId {
    @Id Long id;

    @NaturalId
    @Encrypted("customers")
    String secret;
  }

  @Entity
  static class WithVersion {
    @Id Long id;

    @Version
    @Encrypted("customers")
    Long secret;
  }

  @Entity
  static class WithCollection {
    @Id Long id;

    @ElementCollection
    @Encrypted("customers")
    Set<String> secret;
  }

  @Embeddable
  static class Part {
    String name;

    @Encrypted("customers")
    String secret;
  }

  @Entity
  static class WithParts {
    @Id Long id;
    @ElementCollection List<Part> parts;
  }

  @Entity
  static class WithSetOfParts {
    @Id Long id;
    @ElementCollection Set<Part> parts;
  }

  @Entity
  @DynamicUpdate
  @OptimisticLocking(type = OptimisticLockType.DIRTY)
  static class WithDirtyLocking {
    @Id Long id;

    @Encrypted("customers")
    String secret;
  }

  @Entity
  @Table(name = "plain")
  static class Plain {
    @Id Long id;

    @Encrypted("customers")
    String secret;
  }

  @Entity
  static class WithAssociation {
    @Id Long id;

    @ManyToOne
    @JoinColumn(referencedColumnName = "secret")
    Plain plain;
  }

  @Entity
  static class WithAssociationEncrypted {
    @Id Long id;

    @ManyToOne
    @Encrypted("customers")
    Plain secret;
  }

  @Entity
  static class WithUnsupportedType {
    @Id Long id;

    @Encrypted("customers")
    Log secret;
  }

  @Entity
  static class WithUnknownKeyset {
    @Id Long id;

    @Encrypted("custommers")
    String secret;
  }

  @Entity
  static class WithRawKeyset {
    @Id Long id;

    @Encrypted("raw")
    String secret;
  }

  @Entity
  static class WithMacs {
    @Id Long id;

    @Encrypted("macs")
    String secret;
  }

  @Entity
  static class WithoutIndexAttribute {
    @Id Long id;

    @Encrypted(value = "customers", index = @BlindIndex(attribute = "index", keyset = "prfs"))
    String secret;

    String index;
  }

  @Entity
  @SecondaryTable(name = "details")
  static class WithIndexElsewhere {
    @Id Long id;

    @Column(table = "details")
    @Encrypted(value = "customers", index = @BlindIndex(attribute = "index", keyset = "prfs"))
    String secret;

    byte[] index;
  }

  @Entity
  static class WithSharedIndex {
    @Id Long id;

    @Encrypted(value = "customers", index = @BlindIndex(attribute = "index", keyset = "prfs"))
    String name;

    @Encrypted(value = "customers", index = @BlindIndex(attribute = "index", keyset = "prfs"))
    String secret;

    byte[] index;
  }

  @Entity
  static class WithUniqueColumn {
    @Id Long id;

    @Column(unique = true)
    @Encrypted("customers")
    String secret;
  }

  @Entity
  @Table(uniqueConstraints = @UniqueConstraint(columnNames = {"name", "secret"}))
  static class WithUniqueConstraint {
    @Id Long id;
    String name;

    @Encrypted("customers")
    String secret;
  }

  @Entity
  static class WithUnknownIndexKeyset {
    @Id Long id;

    @Encrypted(value = "customers", index = @BlindIndex(attribute = "index", keyset = "customers"))
    String secret;

    byte[] index;
  }

  @Entity
  static class WithGetter {
    @Id Long id;
    String secret;

    @Encrypted("customers")
    String getSecret() {
      return secret;
    }
  }

  @Entity
  static class WithAggregate {
    @Id Long id;

    @JdbcTypeCode(SqlTypes.JSON)
    Part part;
  }

  record Document(@Encrypted("customers") String secret) {}

  @Entity
  static class WithDocument {
    @Id Long id;

    @JdbcTypeCode(SqlTypes.JSON)
    Document document;
  }

  /** Its rows would contain plaintext, or need a key that is destroyed. */
  @ParameterizedTest
  @ValueSource(classes = {WithGetter.class, WithAggregate.class, WithDocument.class})
  void failsStartupWhenAnAttributeHasNoColumn(Class<?> entity) {
    Entities.with(entity, Part.class)
        .run(
            context ->
                assertRefused(
                    context, "cannot be encrypted: Hibernate does not map it to a column"));
  }

  @Entity
  static class WithConverter {
    @Id Long id;

    @Convert(converter = YesNoConverter.class)
    @Encrypted("customers")
    Boolean secret;
  }

  @Entity
  @Table(name = "plain")
  static class WithPlaintextInTheSameColumn {
    @Id Long id;
    String secret;
  }

  @Entity
  static class WithSibling extends WithSiblings {
    @Encrypted("customers")
    String secret;
  }

  @Entity
  static class WithOtherKeyset extends WithSiblings {
    @Encrypted("others")
    String secret;
  }

  @Entity
  static class WithSiblings {
    @Id Long id;
  }

  /** A key could be destroyed while rows of the other attribute need it. */
  @Test
  void failsStartupWhenSubclassesEncryptTheSameColumnDifferently() {
    Entities.with(WithSiblings.class, WithSibling.class, WithOtherKeyset.class)
        .withPropertyValues("latchkey.keysets.others.template=AES256_GCM")
        .run(context -> assertRefused(context, "secret has the same column, but another type"));
  }

  static Stream<Arguments> unsupported() {
    return Stream.of(
        arguments(WithId.class, "it is an ID"),
        arguments(WithEmbeddedId.class, "it is part of an ID"),
        arguments(WithNaturalId.class, "it is a natural ID"),
        arguments(WithVersion.class, "it is a version"),
        arguments(WithCollection.class, "it is a collection with a table of its own"),
        arguments(WithParts.class, "it is in a collection"),
        arguments(WithSetOfParts.class, "it is in a collection"),
        arguments(WithDirtyLocking.class, "@OptimisticLocking(DIRTY) compares it"),
        arguments(WithAssociation.class, "an association refers to it"),
        arguments(WithUniqueColumn.class, "it has a unique constraint"),
        arguments(WithUniqueConstraint.class, "it has a unique constraint"),
        arguments(WithAssociationEncrypted.class, "it is not stored in a column of its own"),
        arguments(WithConverter.class, "another annotation converts it"),
        arguments(
            WithPlaintextInTheSameColumn.class,
            "RefusalTests$WithPlaintextInTheSameColumn.secret has the same column"),
        arguments(WithUnsupportedType.class, "Jackson cannot read org.apache.commons.logging.Log"),
        arguments(WithUnknownKeyset.class, "There is no keyset 'custommers'"),
        arguments(WithRawKeyset.class, "Ciphertexts of keyset raw carry no key ID"),
        arguments(
            WithUnknownIndexKeyset.class, "A keyset of this template does not provide PrfSet"),
        arguments(WithMacs.class, "A keyset of this template does not provide Aead"));
  }

  @ParameterizedTest
  @MethodSource("unsupported")
  void failsStartupNamingTheAttribute(Class<?> entity, String reason) {
    Entities.with(entity, Plain.class)
        .withPropertyValues(
            "latchkey.keysets.raw.template=AES256_GCM_RAW",
            "latchkey.keysets.macs.template=HMAC_SHA256_256BITTAG",
            "latchkey.keysets.prfs.template=HMAC_SHA256_PRF")
        .run(context -> assertRefused(context, "secret cannot be encrypted: " + reason));
  }

  @Test
  void failsStartupWhenTheIndexHasNoAttribute() {
    Entities.with(WithoutIndexAttribute.class)
        .withPropertyValues("latchkey.keysets.prfs.template=HMAC_SHA256_PRF")
        .run(
            context ->
                assertRefused(context, "secret cannot be indexed: its class has no byte[] index"));
  }

  @Test
  void failsStartupWhenTheIndexIsInAnotherTable() {
    Entities.with(WithIndexElsewhere.class)
        .withPropertyValues("latchkey.keysets.prfs.template=HMAC_SHA256_PRF")
        .run(
            context ->
                assertRefused(
                    context, "secret cannot be indexed: index is a column of another table"));
  }

  /** A search would find the values of one of them only. */
  @Test
  void failsStartupWhenTwoAttributesHaveTheSameIndex() {
    Entities.with(WithSharedIndex.class)
        .withPropertyValues("latchkey.keysets.prfs.template=HMAC_SHA256_PRF")
        .run(
            context ->
                assertRefused(
                    context,
                    "secret cannot be indexed: index already has the index of another attribute"));
  }

  @Test
  void failsStartupWhenTheColumnWasMadeForPlaintext() {
    Entities.with(Plain.class)
        .withPropertyValues(
            "spring.sql.init.schema-locations=classpath:short-column.sql",
            "spring.jpa.hibernate.ddl-auto=none")
        .withConfiguration(AutoConfigurations.of(DataSourceInitializationAutoConfiguration.class))
        .run(
            context -> {
              assertRefused(context, "Column plain.secret has room for 34 characters");
              assertThat(((LatchkeyException) rootCause(context)).action())
                  .contains("alter table plain alter column secret set data type varchar(1435)");
            });
  }

  private static void assertRefused(AssertableApplicationContext context, String message) {
    assertThat(rootCause(context))
        .isInstanceOf(LatchkeyException.class)
        .hasMessageContaining(message);
  }

  private static Throwable rootCause(AssertableApplicationContext context) {
    Throwable cause = context.getStartupFailure();
    assertThat(cause).isNotNull();
    while (!(cause instanceof LatchkeyException) && cause.getCause() != null) {
      cause = cause.getCause();
    }
    return cause;
  }
}
