package dev.latchkey.actuate.internal.text;

import static dev.latchkey.actuate.internal.text.InvalidRequestException.require;

import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.internal.RequestedAction;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An action as an operator writes it, at the endpoint or on the command line.
 *
 * @param name that of a keyset, secret or certificate
 * @param key the ID of a key, for actions that take one
 * @param data the name of the data to forget
 * @param by who requests the action
 * @param rate the most rows per second, for a run
 */
public record ActionRequest(
    String name,
    String action,
    @Nullable String key,
    @Nullable String data,
    boolean force,
    String by,
    @Nullable String rate) {

  /** The names of the actions on a keyset, as the end of a sentence. */
  public static final String ACTIONS =
      Stream.of(KeyAction.values())
          .map(each -> '"' + each.text() + '"')
          .collect(Collectors.joining(", ", "one of ", "."));

  /** Writes an action on a keyset, for the audit trail. */
  public static ActionRequest of(String keyset, RequestedAction it) {
    return new ActionRequest(
        keyset,
        it.action().text(),
        Objects.toString(it.key(), null),
        it.data(),
        it.force(),
        it.by(),
        Objects.toString(it.rate(), null));
  }

  /**
   * Returns the action on a keyset.
   *
   * @throws InvalidRequestException if the action is unknown, or a parameter does not fit it
   */
  public RequestedAction parse() {
    RequestedAction parsed = parseWithoutKey();
    if (key == null) {
      require(
          !parsed.action().needsKey(),
          "\"%s\" requires \"key\", the ID of a key.".formatted(action));
      return parsed;
    }
    require(parsed.action().takesKey(), "\"%s\" does not accept \"key\".".formatted(action));
    try {
      return parsed.withKey(Long.parseLong(key));
    } catch (NumberFormatException ex) {
      throw new InvalidRequestException(
          "Invalid \"key\": expected a numeric key ID, as shown by the status.");
    }
  }

  /** Returns the action for a caller that selects the keys itself. */
  public RequestedAction parseWithoutKey() {
    KeyAction known =
        KeyAction.find(action)
            .orElseThrow(() -> new InvalidRequestException("Unknown action: expected " + ACTIONS));
    require(data == null || known == KeyAction.FORGET, "Only \"forget\" accepts \"data\".");
    require(
        rate == null || known.startsRun(), "Only \"reencrypt\" and \"decrypt\" accept \"rate\".");
    require(
        rate == null || rate.matches("[0-9]{1,18}"),
        "Invalid \"rate\": expected a whole number of rows per second, such as 500, or 0 for no limit.");
    return new RequestedAction(
        known, null, data, rate == null ? null : Long.valueOf(rate), force, by);
  }

  /** The details of its entry in the audit trail. */
  public String[] details(String outcome) {
    return Stream.concat(
            Stream.of(
                "name=" + name,
                "action=" + action,
                "key=" + (key == null ? "" : key),
                "force=" + force,
                "outcome=" + outcome),
            Stream.concat(
                Stream.ofNullable(data).map(it -> "data=" + it),
                Stream.ofNullable(rate).map(it -> "rate=" + it)))
        .toArray(String[]::new);
  }
}
