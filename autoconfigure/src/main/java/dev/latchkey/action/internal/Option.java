package dev.latchkey.action.internal;

import dev.latchkey.actuate.RotationDescriptor;
import dev.latchkey.internal.NearestName;
import dev.latchkey.key.rotation.KeyAction;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The options of an action. They are not properties: only the command line can have them. */
enum Option {
  ACTION("ACTION", "what to do"),
  KEYSET("NAME", "the keyset to act on"),
  ALL_KEYSETS("true", "every keyset that the application owns, instead of one"),
  SECRET("NAME", "a rotating secret, instead of a keyset"),
  CERTIFICATE("NAME", "a certificate, instead of a keyset"),
  KEY("ID", "the key, for actions that take one; or 'compromised'"),
  DATA("NAME", "the data to forget"),
  FORCE("true", "overrides a precaution"),
  ACCEPT_UNCHANGED("true", "with reencrypt, confirms plaintext that a converter passes on"),
  RATE("ROWS_PER_SECOND", "with reencrypt or decrypt, limits this run and later runs"),
  ACTOR("NAME", "who acts, for receipts and the log"),
  FORMAT("json", "prints JSON instead of text"),
  PAGE("FILE", "with status, saves the page"),
  OUTPUT("PATH", "with backup, a directory or a new file"),
  BACKUP_FILE("FILE", "with drill, the backup to check"),
  PRIVATE_KEY("FILE", "with drill, the key that opens the backup");

  /** The value of {@link #KEY} that selects each compromised key. */
  static final String COMPROMISED = "compromised";

  private final String value;
  private final String description;

  Option(String value, String description) {
    this.value = value;
    this.description = description;
  }

  String property() {
    return "latchkey." + RotationDescriptor.kebab(this);
  }

  String flag() {
    return "--" + property();
  }

  String example() {
    return flag() + "=" + value;
  }

  /** The option that an argument names, even with a typo or with other punctuation. */
  static Optional<Option> resembling(String argument) {
    String name = nameOf(argument).replaceFirst("^(-D|\\P{L}+)", "");
    List<String> properties = Stream.of(values()).map(Option::property).toList();
    return NearestName.of(name, properties).map(it -> values()[properties.indexOf(it)]);
  }

  static String nameOf(String argument) {
    return argument.split("[=:\\s]", 2)[0];
  }

  /** Returns the values of {@link #ACTION}, by their names. */
  static Map<String, Enum<?>> actions() {
    Map<String, Enum<?>> actions = new LinkedHashMap<>();
    Stream.<Enum<?>>concat(Stream.of(JarAction.values()), Stream.of(KeyAction.values()))
        .forEach(each -> actions.put(RotationDescriptor.kebab(each), each));
    return actions;
  }

  static String usage() {
    return Stream.of(values())
            .map(each -> "  %-28s %s\n".formatted(each.example(), each.description))
            .collect(Collectors.joining("", "Options:\n", "Actions: "))
        + actions().entrySet().stream()
            .filter(it -> it.getValue() != KeyAction.RESTORE)
            .map(Map.Entry::getKey)
            .collect(Collectors.joining(", "));
  }
}
