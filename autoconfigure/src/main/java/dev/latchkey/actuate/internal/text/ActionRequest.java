package dev.latchkey.actuate.internal.text;

import dev.latchkey.key.rotation.KeyAction;
import java.util.Arrays;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An action that an operator requests, at the endpoint or on the command line.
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

  /** The action that stops a run. A new {@link KeyAction} would break a user's switch. */
  public static final String PAUSE = "pause";

  /** The names of the actions on a keyset, as the end of a sentence. */
  public static final String ACTIONS =
      Stream.concat(Arrays.stream(KeyAction.values()).map(KeyAction::text), Stream.of(PAUSE))
          .map(each -> '"' + each + '"')
          .collect(Collectors.joining(", ", "one of ", "."));

  /** A request without a rate. */
  public ActionRequest(
      String name,
      String action,
      @Nullable String key,
      @Nullable String data,
      boolean force,
      String by) {
    this(name, action, key, data, force, by, null);
  }

  /** The same request for another keyset. */
  public ActionRequest on(String keyset) {
    return new ActionRequest(keyset, action, key, data, force, by, rate);
  }

  public boolean isPause() {
    return action.equals(PAUSE);
  }

  public boolean startsRun() {
    return action.equals(KeyAction.REENCRYPT.text()) || action.equals(KeyAction.DECRYPT.text());
  }

  /**
   * The rate of a run; 0 for no limit, and null to keep the stored rate.
   *
   * @throws InvalidRequestException if it is unexpected, or not a whole number
   */
  public @Nullable Long rowsPerSecond() {
    if (rate == null) {
      return null;
    }
    if (!startsRun()) {
      throw new InvalidRequestException("Only \"reencrypt\" and \"decrypt\" accept \"rate\".");
    }
    if (!rate.matches("[0-9]{1,18}")) {
      throw new InvalidRequestException(
          "Invalid \"rate\": expected a whole number of rows per second, such as 500, or 0 for no limit.");
    }
    return Long.valueOf(rate);
  }

  /**
   * The action on a keyset.
   *
   * @throws InvalidRequestException if there is none with this name
   */
  public KeyAction keyAction() {
    return KeyAction.find(action)
        .orElseThrow(() -> new InvalidRequestException("Unknown action: expected " + ACTIONS));
  }

  /**
   * The key of an action on a keyset.
   *
   * @throws InvalidRequestException if it is missing, unexpected or not a number
   */
  public @Nullable Long keyId() {
    if (key == null) {
      if (keyAction().needsKey()) {
        throw new InvalidRequestException(
            "\"%s\" requires \"key\", the ID of a key.".formatted(action));
      }
      return null;
    }
    if (!keyAction().takesKey()) {
      throw new InvalidRequestException("\"%s\" does not accept \"key\".".formatted(action));
    }
    try {
      return Long.valueOf(key);
    } catch (NumberFormatException ex) {
      throw new InvalidRequestException(
          "Invalid \"key\": expected a numeric key ID, as shown by the status.");
    }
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
