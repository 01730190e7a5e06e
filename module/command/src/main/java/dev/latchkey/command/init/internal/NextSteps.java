package dev.latchkey.command.init.internal;

import dev.latchkey.check.internal.LibraryVersion;
import dev.latchkey.command.encryptcolumn.internal.StoreTable;
import dev.latchkey.command.internal.Project;
import dev.latchkey.command.internal.build.MissingDependencies;
import dev.latchkey.property.internal.StoreChoice;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The steps for the user after a setup. */
record NextSteps(Project project, Profile profile, Setup setup) {

  List<String> dependencies(boolean hasKeysets) throws IOException {
    MissingDependencies missing = new MissingDependencies(project.build());
    missing.require("latchkey-spring-boot-starter");
    if (setup.text(StoreChoice.STORE).equalsIgnoreCase("jdbc")) {
      missing.require("latchkey-store-jdbc");
    }
    if (hasKeysets) {
      missing.requireForEntities();
    }
    List<String> steps = new ArrayList<>(missing.steps());
    project.build().howToPackage(setup::text, setup.newFiles()).ifPresent(steps::add);
    project
        .build()
        .bootVersion("")
        .filter(each -> each.isBefore(new LibraryVersion("4.1")))
        .ifPresent(
            each ->
                steps.add(
                    0,
                    "Upgrade Spring Boot from %s to 4.1 or later, which the starter requires."
                        .formatted(each)));
    return steps;
  }

  /**
   * Names the table of the keysets, unless startup creates it. A migration that this build has may
   * be for the database of another application.
   */
  Optional<String> table() {
    String configured = setup.text("latchkey.store.jdbc.table");
    String name = configured.isEmpty() ? "latchkey_keysets" : configured;
    StoreTable table = new StoreTable(project.build(), profile.environment());
    if (!setup.text(StoreChoice.STORE).equalsIgnoreCase("jdbc") || table.isCreatedAtStartup()) {
      return Optional.empty();
    }
    return Optional.of(
        """
        The keysets need the table %s. Unless encrypt-column adds it to a migration, add it yourself before you deploy.
        Its SQL is in Latchkey's docs/stores/database.md#create-the-table, and in the jar of latchkey-store-jdbc.
        """
            .formatted(name));
  }

  List<String> keys() {
    List<String> steps = new ArrayList<>();
    String sealed = setup.text(Profile.SEALED);
    if (sealed.startsWith("classpath:")
        && Files.notExists(project.sealed(project.environment()).file())) {
      steps.add(
          "Restore the sealed file %s from Git. If it has never existed, run `%s`."
              .formatted(
                  sealed,
                  project
                      .advice()
                      .command("secret", "keygen", "--key-file", setup.masterKey().toString())));
    } else if (!sealed.isEmpty() && Files.exists(setup.masterKey())) {
      steps.add(
          """
          Save the master key %s in a password manager. If you lose it, only a backup recovers your data.
          Give the key to your servers as a secret file, and set LATCHKEY_MASTER_KEY_FILE to its path there.
          If your platform cannot mount secret files, set LATCHKEY_MASTER_KEY to the file's content.
          """
              .formatted(setup.masterKey()));
    }
    if (Files.exists(setup.offlineKey())) {
      steps.add(
          "Move %s to two safe places: without this private key, you cannot decrypt your backups. Never commit or deploy it."
              .formatted(setup.offlineKey()));
    }
    return steps;
  }

  String last() {
    return setup.text(StoreChoice.VAULT).isEmpty() && setup.text(Profile.SEALED).isEmpty()
        ? "Next, with the variables of this environment, run:\n\n    "
            + project.advice().command("check")
        : "Next, move the secrets from your configuration files to the store. To move those in environment variables too, add --env-file:\n\n    "
            + project.advice().command("migrate");
  }
}
