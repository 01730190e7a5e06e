package dev.latchkey.command.encryptcolumn.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.command.internal.build.Build;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.mock.env.MockEnvironment;

class StoreTableTests {

  @TempDir private Path home;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          true  | src/main/resources/V2__keys.sql | CREATE TABLE latchkey_keysets(
          true  | src/main/resources/schema.sql | create table if not exists "shop"."latchkey_keysets" (
          true  | db/V2__keys.sql | create  table `latchkey_keysets` (
          true  | ../schema/V2__keys.sql | create table latchkey_keysets (
          true  | src/main/resources/db/2.xml | <createTable tableName="latchkey_keysets">
          true  | src/main/resources/db/2.yaml | tableName: latchkey_keysets
          true  | src/main/resources/db/2.yaml | path: dev/latchkey/jdbc/schema-postgresql.sql
          false | db/V2__keys.sql | -- create table latchkey_keysets (
          false | db/V2__keys.sql | create table latchkey_keysets_old (
          false | db/V2__keys.sql | grant select on latchkey_keysets to shop
          false | db/vendor/h2/V2__keys.sql | create table latchkey_keysets (
          false | src/test/resources/schema.sql | create table latchkey_keysets (
          false | target/classes/V2__deleted.sql | create table latchkey_keysets (
          false | README.md | create table latchkey_keysets (
          """)
  void findsOnlyWhatCreatesTheTableInProduction(boolean creates, String name, String text)
      throws IOException {
    Path project = Files.createDirectory(home.resolve("shop"));
    Path file = project.resolve(name).normalize();
    Files.createDirectories(file.getParent());
    Files.writeString(file, "\uFEFF" + text + "\r\n");
    MockEnvironment environment =
        new MockEnvironment()
            .withProperty("spring.flyway.locations", "classpath:db,filesystem:../schema");

    assertThat(
            new StoreTable(Build.in(project), environment)
                .creatorOf("shop.latchkey_keysets")
                .isPresent())
        .isEqualTo(creates);
  }
}
