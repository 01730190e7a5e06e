package dev.latchkey.action.internal;

import dev.latchkey.actuate.internal.text.ActionRequest;
import dev.latchkey.actuate.internal.text.InvalidRequestException;
import dev.latchkey.internal.NearestName;
import dev.latchkey.internal.Printable;
import dev.latchkey.internal.Purpose;
import dev.latchkey.internal.UserPaths;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.internal.data.InstanceName;
import dev.latchkey.property.internal.ProcessPurpose.Trait;
import java.io.File;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** The options of an action, as the command line has them. */
final class Arguments {

  /** Ignoring one of these could widen an action, as from one compromised key to all. */
  private static final Set<String> WITHOUT_PREFIX =
      Set.of("--key", "--key-id", "--keyset", "--force", "--dry-run");

  private static final List<Option> SUBJECTS =
      List.of(Option.KEYSET, Option.SECRET, Option.CERTIFICATE);

  private static final List<String> FOR_WHOLE_KEYSETS =
      List.of("compromise", "reencrypt", "rewrap", ActionRequest.PAUSE);

  private static final List<String> FOR_COMPROMISED_KEYS =
      List.of("schedule-destroy", "cancel-destroy", "destroy");

  /** These actions write to the store, but leave each key as it is. */
  private static final List<String> CHANGE_NO_KEY =
      List.of("forget", "rewrap", ActionRequest.PAUSE);

  private static final List<Option> OF_DRILL = List.of(Option.BACKUP_FILE, Option.PRIVATE_KEY);

  private final Map<Option, String> options = new EnumMap<>(Option.class);
  private final List<String> others = new ArrayList<>();

  private Arguments() {}

  /** Whether an operator intends an action, so that the application must not start. */
  static boolean intendAction(List<String> arguments) {
    return arguments.stream()
        .anyMatch(
            each ->
                Option.resembling(each)
                    .filter(
                        it ->
                            it.flag().equals(Option.nameOf(each))
                                || (it == Option.ACTION && !isFile(each)))
                    .isPresent());
  }

  /**
   * An application's own argument, such as {@code latchkey-actions}, has neither dash nor value.
   */
  private static boolean isFile(String argument) {
    return !argument.startsWith("-") && !argument.contains("=");
  }

  /**
   * Reads the options, and leaves all other arguments to the application.
   *
   * @throws InvalidRequestException if the options do not describe exactly one action
   */
  static Arguments of(List<String> arguments) {
    Arguments parsed = new Arguments();
    arguments.forEach(parsed::add);
    parsed.checkAction();
    parsed.checkParameters();
    return parsed;
  }

  private void add(String argument) {
    String name = Option.nameOf(argument);
    Option option = Option.resembling(argument).orElse(null);
    if (option == null) {
      require(!WITHOUT_PREFIX.contains(name), "There is no option " + name + ".");
      others.add(argument);
      return;
    }
    require(
        name.equals(option.flag()),
        "There is no option %s. Did you mean %s?".formatted(name, option.flag()));
    String value = argument.startsWith(name + "=") ? argument.substring(name.length() + 1) : "";
    require(!value.isBlank(), "%s has no value. Write %s.".formatted(name, option.example()));
    if (option == Option.OUTPUT || option == Option.PAGE || OF_DRILL.contains(option)) {
      value = UserPaths.expand(value, UserPaths.home(System.getenv()));
    }
    require(options.put(option, value) == null, name + " is given twice.");
  }

  private void checkAction() {
    require(options.containsKey(Option.ACTION), Option.ACTION.flag() + " is missing.");
    require(
        Option.actions().contains(action()),
        "There is no action '%s'.%s"
            .formatted(
                action(),
                NearestName.of(action(), Option.actions())
                    .map(" Did you mean '%s'?"::formatted)
                    .orElse("")));
    requireOneOf(Option.ALL_KEYSETS, "true", "false");
    long subjects = SUBJECTS.stream().filter(options::containsKey).count();
    require(subjects < 2, "An action takes only one keyset, secret or certificate.");
    require(
        subjects == 1
            || isForAllKeysets()
            || isStatus()
            || isBackup()
            || isDrill()
            || rewrapsAll()
            || isPause(),
        "\"%s\" requires %s.".formatted(action(), Option.KEYSET.example()));
  }

  private void checkParameters() {
    requireOneOf(Option.FORCE, "true", "false");
    requireOneOf(Option.ACCEPT_UNCHANGED, "true", "false");
    if (!action().equals(KeyAction.REENCRYPT.text())) {
      refuse(Option.ACCEPT_UNCHANGED);
    }
    requireOneOf(Option.FORMAT, "text", "json");
    if (!isStatus()) {
      refuse(Option.PAGE);
    }
    // before a count that may take long
    get(Option.PAGE).ifPresent(page -> requireWritable("page", page));
    Long unused = request().rowsPerSecond();
    checkDrill();
    if (isBackup()) {
      SUBJECTS.forEach(this::refuse);
      require(
          options.containsKey(Option.OUTPUT),
          "\"backup\" requires %s.".formatted(Option.OUTPUT.example()));
      checkOutput(get(Option.OUTPUT).orElseThrow());
    } else {
      refuse(Option.OUTPUT);
    }
    if (isBatch()) {
      checkBatch();
    } else if (KeyAction.find(action()).isPresent()) {
      Long ignored = request().keyId(); // fails before the application loads
    } else {
      List.of(Option.KEY, Option.DATA, Option.FORCE).forEach(this::refuse);
    }
  }

  /** No option that is forgotten or left over may widen the action. */
  private void checkBatch() {
    String all = Option.ALL_KEYSETS.example();
    String compromised = Option.KEY.flag() + "=" + Option.COMPROMISED;
    require(
        !request().force(),
        "%s does not work with %s or %s. Force one keyset or key at a time."
            .formatted(Option.FORCE.flag(), all, compromised));
    require(
        isForAllKeysets() ? name().isEmpty() : options.containsKey(Option.KEYSET),
        "Use either %s or %s, and no other name.".formatted(all, Option.KEYSET.example()));
    refuse(Option.DATA);
    if (FOR_COMPROMISED_KEYS.contains(action())) {
      require(
          isForCompromisedKeys(),
          "With %s, \"%s\" requires %s.".formatted(all, action(), compromised));
      return;
    }
    require(
        !isForCompromisedKeys(),
        "Only these actions accept %s: %s."
            .formatted(compromised, String.join(", ", FOR_COMPROMISED_KEYS)));
    if (!FOR_WHOLE_KEYSETS.contains(action())) {
      refuse(Option.ALL_KEYSETS);
    }
    require(
        !options.containsKey(Option.KEY),
        "The ID of a key requires %s instead of %s.".formatted(Option.KEYSET.example(), all));
  }

  private void checkDrill() {
    if (!isDrill()) {
      OF_DRILL.forEach(this::refuse);
      return;
    }
    SUBJECTS.forEach(this::refuse);
    OF_DRILL.forEach(
        each ->
            require(options.containsKey(each), "\"drill\" requires %s.".formatted(each.example())));
  }

  private static void checkOutput(String path) {
    File output = new File(path);
    if (output.isDirectory()) {
      require(
          output.canWrite(),
          "The directory %s is not writable. For a volume in Kubernetes, set fsGroup."
              .formatted(path));
      return;
    }
    require(
        !path.endsWith("/") && !path.endsWith(File.separator),
        "There is no directory %s. Create it, or mount a volume there.".formatted(path));
    require(
        !output.exists(),
        "%s exists, and a backup overwrites nothing. Name a directory, and each file gets a new name."
            .formatted(path));
    requireWritable("file", path);
  }

  private static void requireWritable(String what, String path) {
    File directory = new File(path).getAbsoluteFile().getParentFile();
    require(
        new File(path).canWrite() || (directory != null && directory.canWrite()),
        "The %s %s is not in a writable directory.".formatted(what, path));
  }

  private void requireOneOf(Option option, String one, String other) {
    String value = options.getOrDefault(option, one);
    require(
        value.equals(one) || value.equals(other),
        "Invalid %s '%s': expected %s or %s.".formatted(option.flag(), value, one, other));
  }

  private void refuse(Option option) {
    require(
        !options.containsKey(option),
        "\"%s\" does not accept %s.".formatted(action(), option.flag()));
  }

  private static void require(boolean condition, String otherwise) {
    if (!condition) {
      throw new InvalidRequestException(otherwise);
    }
  }

  String action() {
    return Objects.requireNonNull(options.get(Option.ACTION));
  }

  boolean isStatus() {
    return action().equals(Option.STATUS);
  }

  boolean rewrapsAll() {
    return action().equals(KeyAction.REWRAP.text()) && name().isEmpty();
  }

  /** Whether the options select several keysets or keys. */
  boolean isBatch() {
    return isForAllKeysets() || isForCompromisedKeys();
  }

  private boolean isForAllKeysets() {
    return Boolean.parseBoolean(options.get(Option.ALL_KEYSETS));
  }

  private boolean isForCompromisedKeys() {
    return Option.COMPROMISED.equals(options.get(Option.KEY));
  }

  boolean isPause() {
    return action().equals(ActionRequest.PAUSE);
  }

  boolean isDrill() {
    return action().equals(Option.DRILL);
  }

  boolean isBackup() {
    return action().equals(Option.BACKUP);
  }

  Optional<String> get(Option option) {
    return Optional.ofNullable(options.get(option));
  }

  /** The name of the keyset, secret or certificate. Empty for the whole application. */
  Optional<String> name() {
    return SUBJECTS.stream().flatMap(each -> get(each).stream()).findFirst();
  }

  /** The arguments that are the application's. */
  List<String> others() {
    return others;
  }

  Purpose purpose() {
    return (isPause() || KeyAction.find(action()).filter(it -> it != KeyAction.COUNT).isPresent())
        ? Purpose.ACTION
        : Purpose.INSPECTION;
  }

  /** Returns whether the action changes no key and no row, and so needs no migration. */
  boolean leavesSchemaAlone() {
    return !isDrill()
        && (purpose() == Purpose.INSPECTION
            || CHANGE_NO_KEY.contains(action())
            || options.containsKey(Option.SECRET)
            || options.containsKey(Option.CERTIFICATE));
  }

  /** Returns whether the result is a text for another program, to which no note may be added. */
  boolean printsDocument() {
    return List.of(Option.PUBLIC_KEYS, Option.DESTRUCTION_STEPS).contains(action());
  }

  List<Trait> traits() {
    if (isBackup() || action().equals(Option.PUBLIC_KEYS)) {
      return List.of(Trait.IGNORES_TABLES);
    }
    if (Boolean.parseBoolean(options.get(Option.ACCEPT_UNCHANGED))) {
      return List.of(Trait.REWRITES_ROWS, Trait.ACCEPTS_UNCHANGED);
    }
    return List.of(KeyAction.REENCRYPT.text(), KeyAction.DECRYPT.text()).contains(action())
        ? List.of(Trait.REWRITES_ROWS)
        : List.of();
  }

  /** Nothing verifies the actor's name, so this also names the account and the host. */
  private String actor() {
    String account = "%s on %s".formatted(System.getProperty("user.name"), InstanceName.get());
    String by = get(Option.ACTOR).map(actor -> "%s (%s)".formatted(actor, account)).orElse(account);
    return Printable.name(by);
  }

  /** The request of the command line. Its name is empty for an action on the whole application. */
  ActionRequest request() {
    return new ActionRequest(
        name().orElse(""),
        action(),
        options.get(Option.KEY),
        options.get(Option.DATA),
        Boolean.parseBoolean(options.get(Option.FORCE)),
        actor(),
        options.get(Option.RATE));
  }
}
