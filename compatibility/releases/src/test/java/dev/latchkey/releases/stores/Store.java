package dev.latchkey.releases.stores;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/** A store of keysets and its KMS, whose content can be saved to files and loaded from them. */
public interface Store extends AutoCloseable {

  /**
   * Creates an empty store.
   *
   * @param kind the name of a directory that the recorder writes
   * @param work an empty directory outside any Git work tree
   */
  static Store of(String kind, String release, Path work) throws IOException {
    return switch (kind) {
      case "embedded", "key-states", "development-ca", "tokens-embedded", "pins" ->
          new EmbeddedStore(work);
      case "vault" -> new VaultStore(release);
      case "tokens-vault" -> new VaultStore("tokens-" + release);
      case "database-names" -> new VaultStore("names-" + release);
      case "shared-fence" -> new VaultStore("fence-" + release);
      case "jdbc",
          "jdbc-restored",
          "fields",
          "tenants",
          "unfinished-tables",
          "members",
          "fills",
          "payees",
          "paused",
          "decrypted-null",
          "written-null",
          "ignored-fields",
          "positions",
          "missed-rows",
          "table-keys",
          "next-columns" ->
          new DatabaseStore(work);
      case "jdbc-aws", "tokens-aws", "no-next-key" -> new AwsStore(new DatabaseStore(work));
      case "jdbc-pkcs11" -> new HsmStore(new DatabaseStore(work));
      case "jdbc-master-key" -> new MasterKeyStore(new DatabaseStore(work));
      case "contacts", "null-first" -> new ContactStore(work);
      case "jdbc-tink" -> new TinkStore(new DatabaseStore(work));
      default -> throw new IllegalArgumentException("There is no kind of store named " + kind);
    };
  }

  /** The properties with which an application uses this store. */
  Map<String, String> properties();

  /** The same, as arguments of a command line. */
  default String[] arguments() {
    return properties().entrySet().stream().map(each -> "--" + each).toArray(String[]::new);
  }

  void save(Path recording) throws Exception;

  void load(Path recording) throws Exception;

  @Override
  default void close() {}
}
