package dev.latchkey.check.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.annotation.internal.ConfiguredKeysets;
import dev.latchkey.env.internal.PropertyLookups;
import dev.latchkey.env.internal.raw.RawProperties;
import dev.latchkey.imports.internal.ImportFrom;
import dev.latchkey.imports.internal.ImportOutcome;
import dev.latchkey.imports.internal.ImportRehearsal;
import dev.latchkey.imports.internal.format.KeyOptions;
import dev.latchkey.imports.internal.format.SecretEncoding;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.document.internal.KeysetRepository;
import dev.latchkey.key.internal.KeysetSnapshot;
import dev.latchkey.property.internal.Placeholders;
import dev.latchkey.property.internal.StoreChoice;
import dev.latchkey.store.Backend;
import dev.latchkey.store.StoreContext;
import dev.latchkey.store.StorePolicies.Keyset;
import dev.latchkey.store.internal.UnnamedApplication;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.util.PlaceholderResolutionException;
import org.springframework.util.StringUtils;

/** Determines where the keys of a keyset come from. */
final class ImportedKeys {

  private static final String PROPERTY = "property:";

  private final Keyset keyset;
  private final CheckedApplication application;

  /** The properties as the application sees them in its directory, with unresolved references. */
  private final ConfigurableEnvironment properties;

  ImportedKeys(Keyset keyset, CheckedApplication application) {
    this.keyset = keyset;
    this.application = application;
    this.properties =
        ConfiguredPolicies.withoutLookups(
            application
                .environmentWith()
                .apply(Map.of("user.dir", application.directory().toString())));
  }

  /**
   * What the first startup does in the application's store.
   *
   * @throws LatchkeyException if it would fail to import the keyset
   */
  String origin(Backend store) {
    Optional<ImportRehearsal> rehearsal = rehearsal(/* exists= */ false);
    if (text("import-from").isPresent()) {
      List<Problem> doubts = new ArrayList<>();
      Optional<String> obstacle =
          rehearsal
              .map(it -> it.start(keyset.id(), template(), doubts::add))
              .orElse(
                  Optional.of(
                      "a property of the import has a value that only the application knows"));
      return "will be imported by the first startup"
          + obstacle
              .map("; whether that will succeed is not checked: "::concat)
              .orElseGet(() -> remarks(doubts));
    }
    return !store.type().equals("file") && isInEmbeddedStore()
        ? ("will be created by the first startup, with other keys than the embedded store has, which is"
                + " right if that store is for development. Only if its keys protect data of this"
                + " environment, set %s.import-from")
            .formatted(prefix())
        : "will be created by the first startup";
  }

  /**
   * A remark on the import into a keyset that exists; empty if there is none.
   *
   * @throws LatchkeyException if the keyset lacks keys of its source
   */
  String requireIn(KeysetSnapshot held) {
    Optional<ImportRehearsal> rehearsal = rehearsal(/* exists= */ true);
    if (text("import-from").isEmpty()) {
      return "";
    }
    Optional<ImportOutcome> outcome = rehearsal.flatMap(it -> it.compare(held, template()));
    if (outcome.isEmpty()) {
      return "; whether it has the keys of import-from is not checked";
    }
    if (!outcome.get().missing().isEmpty()) {
      throw new LatchkeyException(
          "it exists with other keys than those of %s.import-from, so nothing is imported"
              .formatted(prefix()),
          "Data that was encrypted with the keys of import-from does not decrypt. Keep"
              + " those keys, and import them into a new keyset, path or table. If no such data"
              + " is needed, remove the property.");
    }
    Optional<String> ignored = outcome.get().ignoredSetting().map(Problem::asText);
    if (ignored.isPresent() && hasSampleToken()) {
      throw new LatchkeyException(
          "it was imported with other settings than those that import-sample-token confirms",
          ignored.get() + ".");
    }
    return ignored.map("; WARNING: "::concat).orElse("; it has the keys of import-from")
        + remarks(outcome.get().doubts());
  }

  /** Fails as the first startup would, if the source is on this machine. */
  void requireImportable() {
    Optional<String> ignored =
        rehearsal(/* exists= */ false)
            .filter(ImportRehearsal::findsSource)
            .flatMap(it -> it.start(keyset.id(), template(), _ -> {}));
  }

  boolean hasSource() {
    return text("import-from").filter(StringUtils::hasText).isPresent();
  }

  private String remarks(List<Problem> doubts) {
    return (hasSampleToken() ? "; the key verifies import-sample-token" : "")
        + doubts.stream()
            .map(Problem::text)
            .map("; WARNING: "::concat)
            .collect(Collectors.joining());
  }

  private boolean hasSampleToken() {
    return text("import-sample-token").filter(StringUtils::hasText).isPresent();
  }

  private boolean isInEmbeddedStore() {
    try (Backend store = application.embeddedStore().get()) {
      KeysetRepository keysets = new KeysetRepository(store.keysets(), store.keyEncryptionKeys());
      KeysetId unnamed = new KeysetId(UnnamedApplication.OWNER, keyset.id().name());
      return keysets.load(keyset.id(), null).or(() -> keysets.load(unnamed, null)).isPresent();
    } catch (LatchkeyException ex) {
      return false; // there is none, or it is in use
    }
  }

  /**
   * Returns a trial of the import; empty without a source, or if only the application knows one of
   * its values.
   *
   * @param exists whether the keyset exists
   * @throws LatchkeyException if startup would refuse the properties of the import
   */
  private Optional<ImportRehearsal> rehearsal(boolean exists) {
    Optional<String> source = text("import-from");
    if (source.filter(it -> it.contains("${")).isPresent()
        || Stream.of("import-password", "import-sample-token")
            .anyMatch(it -> text(it).isPresent() && secretOption(it).isEmpty())) {
      return Optional.empty();
    }
    Optional<String> property =
        source.filter(it -> it.startsWith(PROPERTY)).map(it -> it.substring(PROPERTY.length()));
    ConfigurableEnvironment environment =
        property.isPresent()
            ? application.withSecrets()
            : application.environmentWith().apply(Map.of(StoreChoice.VAULT, ""));
    StoreContext context = new StoreContext(environment, Clock.systemUTC(), null);
    return ImportFrom.of(
            prefix(),
            source.orElse(null),
            text("import-key").orElse(null),
            text("import-associated-data").orElse(null),
            bind("import", Bindable.mapOf(String.class, String.class)).orElse(Map.of()),
            new KeyOptions(
                bind("import-encoding", Bindable.of(SecretEncoding.class)).orElse(null),
                secretOption("import-password").orElse(null),
                text("import-alias").orElse(null),
                text("import-kid").orElse(null),
                bind("import-short-secret", Bindable.of(Boolean.class)).orElse(false),
                secretOption("import-sample-token").orElse(null)),
            keyset.access().owns())
        .filter(_ -> property.isEmpty() || isKnown(property.get(), exists))
        .map(from -> new ImportRehearsal(from, application.directory(), context));
  }

  /**
   * Returns whether the command has the value that the application imports. A server's variable may
   * replace a default. It may also have replaced the plain value when an existing keyset was
   * imported. Only a sample token asks to try these values anyway.
   */
  private boolean isKnown(String property, boolean exists) {
    Optional<String> value = secret(property);
    boolean isStored = value.isPresent() && !value.get().equals(properties.getProperty(property));
    return isStored
        || (value.isPresent() && (hasSampleToken() || !(exists || mayBeDefault(property))));
  }

  /** Returns whether a property, or one that it refers to, is not set. */
  private boolean mayBeDefault(String property) {
    String text = new RawProperties(properties).raw(property);
    return text == null || Placeholders.namesIn(text).anyMatch(this::mayBeDefault);
  }

  private Optional<String> secretOption(String name) {
    return text(name)
        .flatMap(it -> it.contains("${") ? secret(prefix() + "." + name) : Optional.of(it));
  }

  /** A reference that cannot be read is reported with the other references. */
  private Optional<String> secret(String property) {
    try {
      PropertyLookups.in(application.withSecrets()).ifPresent(PropertyLookups::readImports);
      return Optional.ofNullable(application.withSecrets().getProperty(property))
          .filter(StringUtils::hasLength);
    } catch (LatchkeyException | PlaceholderResolutionException ex) {
      return Optional.empty();
    }
  }

  private Optional<String> text(String name) {
    return bind(name, Bindable.of(String.class));
  }

  private <T> Optional<T> bind(String name, Bindable<T> type) {
    return Optional.ofNullable(
        Binder.get(properties).bind(prefix() + "." + name, type).orElse(null));
  }

  private KeysetTemplate template() {
    ConfiguredKeysets all = ConfiguredKeysets.from(properties);
    return Objects.requireNonNull(all.keysets().get(keyset.id().name())).template();
  }

  private String prefix() {
    return "latchkey.keysets." + keyset.id().name();
  }
}
