package dev.latchkey.proof.manual;

import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The steps of "With a pause", which "Go to production" refers to for a column. */
final class PausedRollout {

  /** The heading under which "Go to production" refers to these steps. */
  static final String HEADING = "If the release encrypts a column";

  private static final Page PAGE = Page.of("fields/existing-rows.md");

  static final Page SECTION = PAGE.section("With a pause");

  private PausedRollout() {}

  /** Returns the entity after the change that the page shows. */
  static String entity() {
    return PAGE.section("Before you begin")
        .first("diff")
        .lines()
        .map(line -> line.substring(1))
        .collect(
            Collectors.joining(
                "\n",
                """
                import dev.latchkey.fields.annotation.*;
                import jakarta.persistence.*;

                @Entity
                class Customer {

                  @Id Long id;

                """,
                "\n}\n"));
  }

  /** Returns the commands that compile the entity and save the migration. */
  static String commands() {
    return SECTION.first("sh");
  }

  /** Returns the action that encrypts the old rows. */
  static String reencrypt() {
    return find("java -jar .*action=reencrypt.*");
  }

  /** Returns the statement that removes the old plaintext from PostgreSQL's files. */
  static String vacuum() {
    return find("vacuum [^`]+");
  }

  private static String find(String pattern) {
    return Pattern.compile(pattern)
        .matcher(SECTION.text())
        .results()
        .findFirst()
        .orElseThrow()
        .group();
  }
}
