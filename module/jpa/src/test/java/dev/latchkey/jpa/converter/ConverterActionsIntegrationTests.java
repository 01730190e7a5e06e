package dev.latchkey.jpa.converter;

import static dev.latchkey.jpa.Application.run;
import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.fields.annotation.BlindIndex;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.fields.annotation.Formerly;
import dev.latchkey.fields.annotation.Plaintext;
import dev.latchkey.jpa.Application;
import dev.latchkey.jpa.Database;
import dev.latchkey.jpa.Database.Schema;
import dev.latchkey.jpa.converter.Converters.Configured;
import dev.latchkey.test.internal.ActionJvm;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;

/** Actions of an application whose converter passes older plaintext on. */
class ConverterActionsIntegrationTests {

  @Entity(name = "payee")
  static class Payee {
    @Id Long id;

    @Encrypted(
        value = "customers",
        plaintext = Plaintext.ACCEPT,
        index = @BlindIndex(keyset = "index"),
        formerly = @Formerly(converter = Configured.class))
    String iban;
  }

  @EnableAutoConfiguration
  static class Shop {

    @Bean
    PersistenceManagedTypes entities() {
      return PersistenceManagedTypes.of(Payee.class.getName());
    }

    public static void main(String[] args) {
      SpringApplication.run(Shop.class, args).close();
    }
  }

  @TempDir Path keys;

  private final Schema schema =
      Database.POSTGRESQL
          .create()
          .execute("create table payee (id bigint primary key, iban text, iban_index bytea)");

  private ApplicationContextRunner instance() {
    return Application.version(schema, keys, Payee.class).withPropertyValues("old.key=password");
  }

  private ActionJvm action(String options) throws IOException {
    List<String> arguments =
        new ArrayList<>(
            List.of(
                Shop.class.getName(),
                "--spring.config.name=none",
                "--spring.main.web-application-type=none",
                "--spring.flyway.enabled=false",
                "--spring.liquibase.enabled=false",
                "--spring.datasource.url=" + schema.url(),
                "--spring.datasource.username=" + schema.user(),
                "--latchkey.owner=shop",
                "--latchkey.store.type=file",
                "--latchkey.store.file.directory=" + keys.resolve("store"),
                "--latchkey.store.file.key=" + keys.resolve("key"),
                "--latchkey.keysets.customers.template=AES256_GCM",
                "--latchkey.keysets.index.template=HMAC_SHA256_PRF"));
    arguments.addAll(List.of(options.split(" ")));
    return ActionJvm.start(keys, arguments);
  }

  @Test
  void movesPlaintextOnlyWithThePrintedCommand() throws Exception {
    schema.execute(
        "insert into payee select i, 'plain ' || i from generate_series(1, 300) i",
        "insert into payee values (301, '%s'), (302, '%s')"
            .formatted(
                new Configured("password").encrypt("one"),
                new Configured("password").encrypt("two")),
        "insert into payee values (303, '%s')"
            .formatted(new Configured("another").encrypt("three")));
    run(
        instance(),
        it -> {
          assertThat(it.reencrypt("customers").problem()).isNull();
          it.rotate("customers");
        });

    String failure =
        action("--old.key=password --latchkey.action=reencrypt --latchkey.keyset=customers")
            .exitsWith(4);
    String printed =
        "--latchkey.action=reencrypt --latchkey.keyset=customers --latchkey.accept-unchanged=true";
    assertThat(failure).contains("Look at the rows first", printed).doesNotContain("plain 1");
    assertThat(action("--old.key=password " + printed).exitsWith(4))
        .contains("ID 303", "JPQL")
        .doesNotContain("accept-unchanged");

    schema.execute("insert into payee values (304, 'forged later')");
    run(
        instance(),
        it -> {
          assertThat(it.reencrypt("customers").problem()).isNull();
          it.inTransaction(
              session ->
                  assertThat(
                          session
                              .createQuery("from payee where iban = 'plain 7'", Payee.class)
                              .getSingleResult()
                              .iban)
                      .isEqualTo("plain 7"));
        });
    assertThat(
            schema.text(
                "select string_agg(id::text, ',' order by id) from payee where iban not like 'lk:%'"))
        .isEqualTo("303,304");
  }

  @Test
  @Tag("thorough")
  void stopsOnlyTheActionsThatNeedTheConverter() throws Exception {
    schema.execute(
        "insert into payee values (1, '%s')".formatted(new Configured("password").encrypt("one")));
    run(instance(), it -> assertThat(it.reencrypt("customers").failed()).isZero());

    for (String each : List.of("reencrypt", "decrypt")) {
      assertThat(action("--latchkey.keyset=customers --latchkey.action=" + each).exitsWith(1))
          .contains("old.key");
    }
    ActionJvm rotation =
        action("--latchkey.keyset=customers --latchkey.action=rotate --latchkey.force=true");
    rotation.exitsWith(0);
    assertThat(rotation.log()).contains("the property old.key is not set");
    assertThat(action("--latchkey.action=status --latchkey.accept-unchanged=true").exitsWith(2))
        .contains("does not accept");
  }
}
