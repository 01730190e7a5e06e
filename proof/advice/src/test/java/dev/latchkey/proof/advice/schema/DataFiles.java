package dev.latchkey.proof.advice.schema;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The files in which the server stores the tables and indexes of a blueprint. */
public record DataFiles(Blueprint blueprint, Database database) {

  private static final String OF_POSTGRESQL =
      """
      select relname from pg_class
      where oid in (select indexrelid from pg_index where indrelid = ?::regclass union select ?::regclass)
        and case when relkind in ('r', 'i')
          then position(convert_to(?, 'UTF8') in pg_read_binary_file(pg_relation_filepath(oid))) > 0 end
      """;

  /** The tables and indexes whose files contain a text. */
  public List<String> containing(String text) throws IOException {
    List<String> found = new ArrayList<>();
    for (String table : blueprint.tables()) {
      if (blueprint.engine() == Engine.POSTGRESQL) {
        database.execute("checkpoint");
        found.addAll(database.jdbc().queryForList(OF_POSTGRESQL, String.class, table, table, text));
      } else if (ofMySql(table).contains(text)) {
        found.add(table);
      }
    }
    return found;
  }

  private String ofMySql(String table) throws IOException {
    String directory = database.jdbc().queryForObject("select @@datadir", String.class);
    database.execute("flush tables %s for export".formatted(table));
    try {
      return Files.readString(Path.of(directory, database.name(), table + ".ibd"), ISO_8859_1);
    } finally {
      database.execute("unlock tables");
    }
  }
}
