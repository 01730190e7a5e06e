package dev.latchkey.command.encryptcolumn.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.check.internal.ConfiguredPolicies;
import dev.latchkey.check.internal.FirstKeys;
import dev.latchkey.check.internal.NewKeysets;
import dev.latchkey.command.internal.Console;
import dev.latchkey.command.internal.Environments;
import dev.latchkey.command.internal.OperatorStore;
import dev.latchkey.command.internal.Project;
import dev.latchkey.command.internal.edit.Changes;
import dev.latchkey.command.internal.edit.NewProperties;
import dev.latchkey.key.KeysetId;
import dev.latchkey.store.Backend;
import dev.latchkey.store.internal.DatabaseConnection;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** Adds or reports the lines without which a deployment would not create its first keys. */
record PlaceOfKeys(Project project, FirstKeys first, Keys keys) {

  /** What the store has for the owner. */
  enum Keys {
    /** It has a keyset, or the application needs no line. */
    ENOUGH,
    NONE,
    UNKNOWN
  }

  /**
   * Asks the store, which needs no KMS for that.
   *
   * @param store null if it cannot be opened
   * @param keysets the keysets of the attributes, which may not be declared yet
   */
  static PlaceOfKeys find(
      Project project,
      FirstKeys first,
      @Nullable OperatorStore store,
      DataSource database,
      List<String> keysets) {
    Keys keys = Keys.UNKNOWN;
    try {
      List<String> names =
          first.isRelative() || first.missingLines().isEmpty() ? List.of() : owned(first, keysets);
      if (names.isEmpty()) {
        keys = Keys.ENOUGH;
      } else if (store != null
          && !new StoreTable(project.build(), first.environment()).isInOtherDatabase()) {
        List<KeysetId> owned = names.stream().map(it -> new KeysetId(first.owner(), it)).toList();
        keys = store.call(backend -> keysIn(backend, database, owned));
      }
    } catch (LatchkeyException _) {
      // the report of the rows says why the store cannot be read
    }
    return new PlaceOfKeys(project, first, keys);
  }

  private static List<String> owned(FirstKeys first, List<String> keysets) {
    return Stream.concat(
            ConfiguredPolicies.ownedKeysets(ConfiguredPolicies.withoutLookups(first.environment()))
                .stream(),
            keysets.stream()
                .filter(
                    it ->
                        Environments.below("latchkey.keysets." + it, first.environment())
                            .isEmpty()))
        .toList();
  }

  private static Keys keysIn(Backend backend, DataSource database, List<KeysetId> owned) {
    return !lacksTable(backend, database) && NewKeysets.hasKeysets(backend, owned)
        ? Keys.ENOUGH
        : Keys.NONE;
  }

  static boolean lacksTable(Backend backend, DataSource database) {
    return backend.connections().all().stream()
        .anyMatch(
            it ->
                it instanceof DatabaseConnection table && table.missingTable(database).isPresent());
  }

  /**
   * Writes the lines only for an environment that is evidently new. A line that names another place
   * shows that keys may be there.
   *
   * @param mayWrite whether the user has asked for that, and the tables have no ciphertext
   */
  void handle(boolean mayWrite, Console console, Changes changes) throws IOException {
    if (keys == Keys.ENOUGH) {
      return;
    }
    if (!mayWrite
        || keys == Keys.UNKNOWN
        || !Environments.text(FirstKeys.PROPERTY, first.environment()).isEmpty()) {
      console.line(
          "%nThe deployment will not start %s no keyset at %s.%n%s",
          keys == Keys.NONE ? "yet, since there is" : "if there is", first.place(), first.advice());
      return;
    }
    Map<String, String> lines = first.missingLines();
    NewProperties files = new NewProperties(project);
    NewProperties.Place place = files.place(first.profile().orElse(null));
    files.addTo(place, lines);
    files.check();
    changes.write(files.files());
    console.line("%nThe store has no keys yet. Added to %s:%n", place);
    lines.forEach((name, value) -> console.line("    %s", place.line(name, value)));
  }
}
