package dev.latchkey.command;

import dev.latchkey.LatchkeyException;
import dev.latchkey.backup.internal.Recovery;
import dev.latchkey.command.internal.Console;
import dev.latchkey.command.internal.MissingProviders;
import dev.latchkey.command.internal.OperatorStore;
import dev.latchkey.command.internal.Project;
import dev.latchkey.command.internal.SecretStore;
import dev.latchkey.property.internal.StoreChoice;
import dev.latchkey.secret.SecretSource;
import dev.latchkey.secret.SecretValue;
import dev.latchkey.store.Backend;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.util.ObjectUtils;

/** The store to which a backup is written: that of {@code --store}, or the application's. */
final class RecoveryTarget {

  private static final String THROUGH_EMBEDDED_STORE =
      "Add --store file. Then start the application once on this machine, with a new table or path, and with import-from=file-store:DIRECTORY for each keyset.";

  private final Project project;
  private final ConfigurableEnvironment environment;
  private final Recovery recovery;
  private final String type;

  /** Whether keysets go to the application's own store and KMS. */
  private final boolean isConfigured;

  RecoveryTarget(
      Project project,
      ConfigurableEnvironment environment,
      Recovery recovery,
      @Nullable String chosen) {
    this.project = project;
    this.environment = environment;
    this.recovery = recovery;
    this.type = chosen != null ? chosen : configured(environment, recovery);
    this.isConfigured = chosen == null && !type.equals(SecretStore.sealed.name());
  }

  /** A forgotten profile must not put the keys of production into a developer's store. */
  private static String configured(ConfigurableEnvironment environment, Recovery recovery) {

    String type = StoreChoice.in(environment).named();
    String kms = StoreChoice.in(environment).kms();
    if (!recovery.hasKeysets() && SecretStore.sealed.isNamedIn(environment)) {
      // the table may have keysets that are newer than the file
      return type.equals("jdbc") && kms.equals("master-key") ? type : SecretStore.sealed.name();
    }
    Optional<String> missing = MissingProviders.replacedIn(environment);
    // next to another store, this machine's key file would wrap keysets that no server can open
    boolean hasKms = !kms.matches("|file") || type.matches("|vault|file");
    if (missing.isPresent() || !hasKms || type.equals("memory") || kms.equals("memory")) {
      throw new LatchkeyException(
          "The command cannot write to the application's store or KMS (%s)"
              .formatted(missing.orElse((type + " " + kms).strip())),
          THROUGH_EMBEDDED_STORE);
    }
    if (!type.isEmpty()) {
      return type;
    }
    if (StoreChoice.hasVault(environment)) {
      return SecretStore.vault.name();
    }
    if (environment.containsProperty(StoreChoice.DIRECTORY)) {
      return SecretStore.file.name();
    }
    throw new LatchkeyException(
        "The project's configuration does not name a store",
        "Name the profile of production with --profiles. To recover into the embedded store, add --store file.");
  }

  /** Whether other applications can use the store. */
  boolean isShared() {
    return !type.matches("file|sealed");
  }

  boolean isNewEmbeddedStore() {
    return type.equals(SecretStore.file.name())
        && ObjectUtils.isEmpty(project.embeddedStore(environment).toFile().list());
  }

  String description() {
    return isConfigured
        ? project.describeWithKeysetsIn(type, environment)
        : project.describe(type, environment);
  }

  OperatorStore open(boolean create, Console console) {
    if (type.equals(SecretStore.sealed.name())
        || (isConfigured && SecretStore.sealed.isNamedIn(environment))) {
      project.sealed(environment).open(project.advice()).requireKey(); // to compare values
    }
    return isConfigured
        ? project.openAsOperator(type, create, console::note)
        : project.open(type, create, console::note);
  }

  /**
   * The login for a database of keysets, whose password may be among the lost secrets.
   *
   * @param isGenuine whether the operator vouches for the file. A forged one must not choose the
   *     server that the command connects to
   */
  KeysetLogin login(OperatorStore store, boolean isGenuine, Console console) {
    SecretSource secrets = isGenuine ? new Completed(store.secrets(), recovery) : store.secrets();
    return new KeysetLogin(project, console, project.sources(environment, secrets));
  }

  /** Returns the store, ready for keysets. */
  Backend connect(Backend store, KeysetLogin login) {
    try {
      if (isConfigured) {
        login.connect(store);
      }
      return store;
    } catch (LatchkeyException ex) {
      if (!recovery.hasKeysets()) {
        return store; // secrets need no database, and the plan says what was not checked
      }
      throw new LatchkeyException(
          String.valueOf(ex.getMessage()),
          "%s\nWith --sha256, the command takes a lost password of the database, or a lost import of the store, from the backup.\nIf only the application can reach its keysets: %s"
              .formatted(ex.action(), THROUGH_EMBEDDED_STORE),
          ex);
    }
  }

  /** The secrets as they will be after the recovery. */
  private record Completed(SecretSource store, Recovery recovery) implements SecretSource {

    @Override
    public Optional<SecretValue> read(String path, @Nullable String version) {
      Optional<SecretValue> stored = store.read(path, version);
      Map<String, @Nullable Object> fields = new HashMap<>(recovery.secret(path));
      if (fields.isEmpty()) {
        return stored;
      }
      stored.ifPresent(value -> fields.putAll(value.values()));
      return Optional.of(SecretValue.keyValue(path, fields, 0));
    }

    @Override
    public String description() {
      return store.description();
    }
  }
}
