package dev.latchkey.proof.advice;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.command.LatchkeyCommand;
import dev.latchkey.fields.annotation.Plaintext;
import dev.latchkey.proof.advice.schema.Attribute;
import dev.latchkey.proof.advice.schema.Blueprint;
import dev.latchkey.proof.advice.schema.Database;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The directory of an application: its configuration, its classes and its migrations. */
record Project(Blueprint blueprint, Database database, Path directory) {

  /** What the command has printed, and its exit code. */
  record Report(int code, String text) {

    /** The statements that remove plaintext from the files of the database. */
    List<String> lastStep() {
      return text.lines()
          .dropWhile(line -> !line.contains("-- 6."))
          .takeWhile(line -> !line.contains("-- Optional"))
          .filter(line -> line.endsWith(";"))
          .toList();
    }
  }

  /** Runs a statement with the placeholders of {@link Blueprint#sql}. */
  void execute(String template) {
    database.execute(blueprint.sql(template));
  }

  Path plainClasses() {
    return directory.resolve("plain");
  }

  Path classes() {
    return directory.resolve("shop/target/classes");
  }

  Path configuration() {
    return directory.resolve("shop/application.properties");
  }

  Path migration(int version) {
    return directory.resolve("shop/migrations/V%s__encrypt.sql".formatted(version));
  }

  List<String> indexKeysets() {
    return blueprint.attributes().stream()
        .filter(Attribute::isIndexed)
        .map(each -> each.name() + "-index")
        .toList();
  }

  /** Writes the configuration. As in the guide, {@code REFUSE} is the absence of a mode. */
  void configure(Plaintext mode) throws IOException {
    List<String> lines =
        new ArrayList<>(
            List.of(
                "spring.application.name=shop",
                "spring.datasource.url=" + database.url(),
                "spring.datasource.username=" + database.user(),
                "latchkey.store.type=file",
                "latchkey.store.file.directory=" + directory.resolve("store"),
                "latchkey.store.file.key=" + directory.resolve("store.key"),
                "latchkey.keysets.customers.template=AES256_GCM"));
    for (String setting :
        List.of(
            "template=HMAC_SHA256_PRF",
            "rotation.propagation=1ms",
            "rotation.emergency-propagation=1ms")) {
      indexKeysets().forEach(each -> lines.add("latchkey.keysets.%s.%s".formatted(each, setting)));
    }
    if (mode != Plaintext.REFUSE) {
      blueprint
          .attributes()
          .forEach(
              each ->
                  lines.add(
                      "latchkey.fields.plaintext.%s.%s=%s"
                          .formatted(blueprint.table(), each.column(), mode)));
    }
    lines.replaceAll(each -> each.replace('\\', '/'));
    Files.write(configuration(), lines);
  }

  Report encryptColumn(List<String> options) {
    List<String> arguments =
        new ArrayList<>(
            List.of("encrypt-column", "--project", directory.resolve("shop").toString()));
    arguments.addAll(options);
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int code =
        LatchkeyCommand.run(
            new PrintWriter(out), new PrintWriter(err), arguments.toArray(String[]::new));
    assertThat(err.toString()).as("the errors of encrypt-column").isEmpty();
    return new Report(code, out.toString());
  }
}
