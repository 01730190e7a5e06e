package dev.latchkey.jpa.column;

import static dev.latchkey.jpa.Application.refusal;
import static dev.latchkey.jpa.Application.run;
import static dev.latchkey.jpa.Application.version;
import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.fields.FieldCipher;
import dev.latchkey.fields.FieldCiphers;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.jpa.Application;
import dev.latchkey.jpa.Database;
import dev.latchkey.jpa.Database.Schema;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.hibernate.Session;
import org.hibernate.annotations.ColumnTransformer;
import org.hibernate.annotations.JdbcTypeCode;
import org.hibernate.annotations.SQLDelete;
import org.hibernate.cfg.MultiTenancySettings;
import org.hibernate.context.spi.TenantSchemaMapper;
import org.hibernate.type.SqlTypes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.hibernate.autoconfigure.HibernatePropertiesCustomizer;

/** A dump shows one length for all values of a boolean or an enum. */
@Tag("slow")
class PaddingTests {

  enum Diagnosis {
    FLU,
    ASTHMA,
    NOT_YET_KNOWN_TO_ANY_DOCTOR
  }

  @Entity(name = "patient")
  static class Patient {
    @Id long id;

    @Encrypted("customers")
    @JdbcTypeCode(SqlTypes.VARBINARY)
    boolean pregnant;

    @Encrypted(value = "customers", bindTo = "id")
    Diagnosis diagnosis;

    boolean twinPregnant;
    Diagnosis twinDiagnosis;

    static Patient of(long id, boolean pregnant, Diagnosis diagnosis) {
      Patient patient = new Patient();
      patient.id = id;
      patient.pregnant = pregnant;
      patient.twinPregnant = pregnant;
      patient.diagnosis = diagnosis;
      patient.twinDiagnosis = diagnosis;
      return patient;
    }
  }

  @Entity(name = "visit")
  static class Visit {
    @Id long id;

    @Encrypted("customers")
    @ColumnTransformer(write = "cast(? as varchar(60))")
    Diagnosis diagnosis;

    static Visit of(Diagnosis diagnosis) {
      Visit visit = new Visit();
      visit.id = diagnosis.name().length();
      visit.diagnosis = diagnosis;
      return visit;
    }
  }

  @TempDir Path keys;

  /** The smaller column has no room for the longest constant. */
  @ParameterizedTest
  @ValueSource(ints = {255, 60})
  void padsSavesAndRunsAsFarAsTheColumnAllows(int room) {
    Schema schema =
        Database.H2
            .create()
            .execute(
                ("create table patient (id bigint primary key, pregnant varbinary(38), diagnosis"
                        + " varchar(%s), twin_pregnant boolean, twin_diagnosis smallint)")
                    .formatted(room));

    run(
        version(schema, keys, Patient.class),
        application -> {
          FieldCipher cipher = application.context().getBean(FieldCiphers.class).of("customers");
          schema
              .jdbc()
              .sql("insert into patient values (0, ?, ?, true, 0)")
              .params(
                  cipher.column("patient", "pregnant", String.class).toBytes("true"),
                  cipher.column("patient", "diagnosis", String.class).boundTo(0L).toText("\"FLU\""))
              .update();
          assertThat(lengths(schema)).containsExactly("37 55");

          application.rotate("customers");
          assertThat(application.reencrypt("customers").failed()).isZero();
          application.save(Patient.of(1, true, Diagnosis.FLU));
          application.save(Patient.of(2, false, Diagnosis.ASTHMA));
          Patient longest = Patient.of(3, false, Diagnosis.NOT_YET_KNOWN_TO_ANY_DOCTOR);
          if (room == 255) {
            application.save(longest);
          } else {
            assertThat(refusal(() -> application.save(longest)))
                .hasMessageContaining("87 characters");
          }

          assertThat(lengths(schema)).containsExactly(room == 255 ? "38 87" : "38 59");
          for (long id = 0; id < 3; id++) {
            Patient read = application.find(Patient.class, id);
            assertThat(read.pregnant).isEqualTo(read.twinPregnant);
            assertThat(read.diagnosis).isEqualTo(read.twinDiagnosis);
          }
        });
  }

  @Test
  void padsAsFarAsACastAllows() {
    Schema schema =
        Database.H2
            .create()
            .execute("create table visit (id bigint primary key, diagnosis varchar(255))");

    run(
        version(schema, keys, Visit.class),
        application -> {
          for (Diagnosis each : List.of(Diagnosis.FLU, Diagnosis.ASTHMA)) {
            Visit visit = Visit.of(each);
            application.save(visit);
            assertThat(application.find(Visit.class, visit.id).diagnosis).isEqualTo(each);
          }
          Visit longest = Visit.of(Diagnosis.NOT_YET_KNOWN_TO_ANY_DOCTOR);

          assertThat(refusal(() -> application.save(longest)))
              .hasMessageContaining("@ColumnTransformer changes a ciphertext of 87 characters");
          assertThat(
                  schema.jdbc().sql("select length(diagnosis) from visit").query(int.class).list())
              .containsExactly(59, 59);
        });
  }

  @Test
  void padsAsFarAsTheColumnOfEachTenantAllows() {
    Schema schema = Database.H2.create();
    Map.of("NARROW", 60, "WIDE", 255)
        .forEach(
            (tenant, room) ->
                schema.execute(
                    "create schema " + tenant,
                    ("create table %s.patient (id bigint primary key, pregnant varbinary(38),"
                            + " diagnosis varchar(%s), twin_pregnant boolean, twin_diagnosis smallint)")
                        .formatted(tenant, room)));
    TenantSchemaMapper<Object> schemas = Object::toString;

    run(
        version(schema, keys, Patient.class)
            .withBean(
                HibernatePropertiesCustomizer.class,
                () -> all -> all.put(MultiTenancySettings.MULTI_TENANT_SCHEMA_MAPPER, schemas)),
        application -> {
          saveAs("NARROW", Patient.of(1, true, Diagnosis.FLU), application);
          saveAs("WIDE", Patient.of(1, true, Diagnosis.FLU), application);
          saveAs("WIDE", Patient.of(2, true, Diagnosis.NOT_YET_KNOWN_TO_ANY_DOCTOR), application);
          saveAs("NARROW", Patient.of(2, true, Diagnosis.ASTHMA), application);
        });

    assertThat(schema.text("select distinct length(diagnosis) from narrow.patient"))
        .isEqualTo("59");
    assertThat(schema.text("select distinct length(diagnosis) from wide.patient")).isEqualTo("87");
  }

  @Entity(name = "referral")
  @SQLDelete(sql = "update referral set diagnosis = 'FLU' where id = ?")
  static class Referral {
    @Id long id;

    @Enumerated(EnumType.STRING)
    @Encrypted("customers")
    Diagnosis diagnosis;
  }

  @Test
  void padsWhatADeleteAssignsAsFarAsTheColumnAllows() {
    Schema schema =
        Database.H2
            .create()
            .execute(
                "create table referral (id bigint primary key, diagnosis varchar(60))",
                "insert into referral values (1, null)");

    run(
        version(schema, keys, Referral.class),
        application -> {
          application.inTransaction(session -> session.remove(session.find(Referral.class, 1L)));

          assertThat(schema.text("select diagnosis from referral")).startsWith("lk:").hasSize(59);
          assertThat(application.find(Referral.class, 1L).diagnosis).isEqualTo(Diagnosis.FLU);
        });
  }

  private static void saveAs(Object tenant, Patient patient, Application application) {
    try (Session session =
        application.factory().withOptions().tenantIdentifier(tenant).openSession()) {
      session.inTransaction(_ -> session.persist(patient));
    }
  }

  private static List<String> lengths(Schema schema) {
    return schema
        .jdbc()
        .sql("select distinct octet_length(pregnant) || ' ' || length(diagnosis) from patient")
        .query(String.class)
        .list();
  }
}
