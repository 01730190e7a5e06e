package dev.latchkey.action.internal;

import static dev.latchkey.actuate.internal.text.InvalidRequestException.require;

import dev.latchkey.actuate.internal.text.ActionRequest;
import dev.latchkey.actuate.internal.text.InvalidRequestException;
import dev.latchkey.internal.NearestName;
import dev.latchkey.internal.Printable;
import dev.latchkey.internal.Purpose;
import dev.latchkey.internal.UserPaths;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.internal.RequestedAction;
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
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The options of an action, as the command line has them. */
final class Arguments {

  /** Ignoring one of these could widen an action, as from one compromised key to all. */
  private static final Set<String> WITHOUT_PREFIX =
      Set.of("--key", "--key-id", "--keyset", "--force", "--dry-run");

  private static final List<Option> SUBJECTS =
      List.of(Option.KEYSET, Option.SECRET, Option.CERTIFICATE);

  private static final List<KeyAction> FOR_COMPROMISED_KEYS =
      List.of(KeyAction.SCHEDULE_DESTROY, KeyAction.CANCEL_DESTROY, KeyAction.DESTROY);

  private static final List<Option> OF_DRILL = List.of(Option.BACKUP_FILE, Option.PRIVATE_KEY);

  private final Map<Option, String> options = new EnumMap<>(Option.class);
  private final List<String> others = new ArrayList<>();
  private final Enum<?> action;
  private final @Nullable RequestedAction requested;

  private Arguments(List<String> arguments) {
    arguments.forEach(this::add);
    action = parseAction();
    checkSubject();
    checkParameters();
    requested = parseRequest();
  }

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
    return new Arguments(arguments);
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

  private Enum<?> parseAction() {
    require(options.containsKey(Option.ACTION), Option.ACTION.flag() + " is missing.");
    Map<String, Enum<?>> actions = Option.actions();
    require(
        actions.containsKey(actionName()),
        "There is no action '%s'.%s"
            .formatted(
                actionName(),
                NearestName.of(actionName(), actions.keySet())
                    .map(" Did you mean '%s'?"::formatted)
                    .orElse("")));
    return Objects.requireNonNull(actions.get(actionName()));
  }

  private void checkSubject() {
    requireOneOf(Option.ALL_KEYSETS, "true", "false");
    long subjects = SUBJECTS.stream().filter(options::containsKey).count();
    require(subjects < 2, "An action takes only one keyset, secret or certificate.");
    require(
        subjects == 1
            || isForAllKeysets()
            || is(
                JarAction.STATUS,
                JarAction.BACKUP,
                JarAction.DRILL,
                KeyAction.REWRAP,
                KeyAction.PAUSE),
        "\"%s\" requires %s.".formatted(actionName(), Option.KEYSET.example()));
  }

  private void checkParameters() {
    requireOneOf(Option.FORCE, "true", "false");
    requireOneOf(Option.ACCEPT_UNCHANGED, "true", "false");
    if (!is(KeyAction.REENCRYPT)) {
      refuse(Option.ACCEPT_UNCHANGED);
    }
    requireOneOf(Option.FORMAT, "text", "json");
    if (!is(JarAction.STATUS)) {
      refuse(Option.PAGE);
    }
    // before a count that may take long
    get(Option.PAGE).ifPresent(page -> requireWritable("page", page));
    checkDrill();
    if (is(JarAction.BACKUP)) {
      SUBJECTS.forEach(this::refuse);
      require(
          options.containsKey(Option.OUTPUT),
          "\"backup\" requires %s.".formatted(Option.OUTPUT.example()));
      checkOutput(get(Option.OUTPUT).orElseThrow());
    } else {
      refuse(Option.OUTPUT);
    }
  }

  private @Nullable RequestedAction parseRequest() {
    if (isBatch()) {
      checkBatch();
      return request().parseWithoutKey();
    }
    if (action instanceof JarAction || is(KeyAction.PAUSE)) {
      List.of(Option.KEY, Option.DATA, Option.FORCE).forEach(this::refuse);
    }
    if (action instanceof JarAction) {
      refuse(Option.RATE);
      return null;
    }
    return request().parse();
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
    if (action instanceof KeyAction known && FOR_COMPROMISED_KEYS.contains(known)) {
      require(
          isForCompromisedKeys(),
          "With %s, \"%s\" requires %s.".formatted(all, actionName(), compromised));
      return;
    }
    require(
        !isForCompromisedKeys(),
        "Only these actions accept %s: %s."
            .formatted(
                compromised,
                FOR_COMPROMISED_KEYS.stream()
                    .map(KeyAction::text)
                    .collect(Collectors.joining(", "))));
    if (!is(KeyAction.COMPROMISE, KeyAction.REENCRYPT, KeyAction.REWRAP, KeyAction.PAUSE)) {
      refuse(Option.ALL_KEYSETS);
    }
    require(
        !options.containsKey(Option.KEY),
        "The ID of a key requires %s instead of %s.".formatted(Option.KEYSET.example(), all));
  }

  private void checkDrill() {
    if (!is(JarAction.DRILL)) {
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
        "\"%s\" does not accept %s.".formatted(actionName(), option.flag()));
  }

  private String actionName() {
    return Objects.requireNonNull(options.get(Option.ACTION));
  }

  /** Returns whether the action is one of these, each a {@link JarAction} or {@link KeyAction}. */
  boolean is(Enum<?>... actions) {
    return List.of(actions).contains(action);
  }

  /** Returns the {@link KeyAction} with its parameters. That of a batch has no key. */
  RequestedAction requested() {
    return Objects.requireNonNull(requested);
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
    return action instanceof KeyAction && !is(KeyAction.COUNT)
        ? Purpose.ACTION
        : Purpose.INSPECTION;
  }

  /** Returns the keysets whose rows the action reads or writes; empty if it needs those of all. */
  Optional<List<String>> neededRows() {
    boolean usesRows =
        action instanceof JarAction
            || is(
                KeyAction.REENCRYPT,
                KeyAction.DECRYPT,
                KeyAction.COUNT,
                KeyAction.SCHEDULE_DESTROY,
                KeyAction.DESTROY);
    return usesRows ? name().map(List::of) : Optional.of(List.of());
  }

  /** Returns whether the result is a text for another program, to which no note may be added. */
  boolean printsDocument() {
    return is(JarAction.PUBLIC_KEYS, JarAction.DESTRUCTION_STEPS);
  }

  List<Trait> traits() {
    if (is(JarAction.BACKUP, JarAction.PUBLIC_KEYS)) {
      return List.of(Trait.IGNORES_TABLES);
    }
    if (Boolean.parseBoolean(options.get(Option.ACCEPT_UNCHANGED))) {
      return List.of(Trait.REWRITES_ROWS, Trait.ACCEPTS_UNCHANGED);
    }
    return is(KeyAction.REENCRYPT, KeyAction.DECRYPT) ? List.of(Trait.REWRITES_ROWS) : List.of();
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
        actionName(),
        options.get(Option.KEY),
        options.get(Option.DATA),
        Boolean.parseBoolean(options.get(Option.FORCE)),
        actor(),
        options.get(Option.RATE));
  }
}
