package dev.latchkey.env.internal.text;

import dev.latchkey.LatchkeyException;
import dev.latchkey.env.internal.text.SecretLookupException.Place;
import dev.latchkey.secret.SecretReference;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Rejects text that is nearly a reference: Spring would use it as the value. */
public final class NearReferences {

  public static final String OF_CONFIG_SERVER = "{vault}:";

  private static final String PREFIX =
      "(?:" + String.join("|", SecretReference.BUILT_IN_PREFIXES) + ")@";

  /** An email address has no slash. */
  private static final String PATH = PREFIX + "[\\w.!%-]+(?:/[\\w.!%-]++)++(?:\\?\\w+=[\\w-]*)?";

  private static final String REFERENCE = PREFIX + "[\\w.!%/-]*(?:\\?\\w+=[\\w-]*)?#[\\w.!%-]*";

  /** Ends where a reference must end: the text around it may be a secret of its own. */
  private static final String START = PREFIX + "[\\w.!%/-]*(?:\\?\\w+=[\\w-]*)?(?:#[\\w.!%-]*)?}?";

  private static final Pattern UNRESOLVED = Pattern.compile("\\$\\{" + START);

  private static final Mistake BARE =
      new Mistake(
          "^(?:(?!\\$\\{)[\\s\"'$#%({<])*(" + REFERENCE + ")[\\s\"')}>]*$",
          "It is not inside ${}, so that this text would be the value",
          "Write it as ${%s}.");

  /** Properties that take the path of a rotating secret are the application's own. */
  private static final Mistake PATH_ALONE =
      new Mistake(
          "^\\s*(" + PATH + ")\\s*$",
          "It has no field and is not inside ${}, so that this text would be the value",
          "Write it as ${%s#field}. In YAML, '#' after a space begins a comment: quote the value.");

  private static final List<Mistake> MISTAKES =
      List.of(
          new Mistake("[=:](" + REFERENCE + ")", BARE.reason, BARE.action),
          new Mistake(
              "^(?!\\$\\{[^{}]*}\\z)[\"'\\s]*(\\$\\{" + PREFIX + "[^{}]*})[\"'\\s]*$",
              "The quotes or spaces around it would be part of the value",
              "Remove them."),
          new Mistake(
              "(\\\\\\$\\{\\s*" + PREFIX + "[^}]*}?)",
              "The backslash before it makes it plain text",
              "Remove the backslash. If the value needs a backslash, as after a Windows"
                  + " domain, put the domain and the backslash into a property of their own,"
                  + " and write ${app.domain}${vault@secret/orders-db#username}."),
          new Mistake(
              "(\\$\\{\\s*" + PREFIX + "[^}]*)$",
              "It has no closing brace",
              "Add the brace. In YAML, '#' after a space begins a comment: quote the value."),
          new Mistake(
              "(\\$\\{\\s+" + PREFIX + "[^}]*})",
              "A space precedes the prefix",
              "Remove the space."));

  /** Spring Cloud Config's form, which only its server resolves. */
  private static final Pattern CONFIG_SERVER =
      Pattern.compile("(?:^|[=:])[\\s\"'$]*(\\{vault}:/?([\\w.!%/-]+)(#[\\w.!%-]+)?)");

  /**
   * Invisible characters that come with text copied from a web page, such as a zero-width space.
   */
  private static final Pattern INVISIBLE = Pattern.compile("[\\p{Cf}\\p{Z}\\p{Cc}&&[^\\s]]");

  private NearReferences() {}

  /**
   * Rejects a text whose placeholders are not resolved yet.
   *
   * @throws SecretLookupException with the way to write it
   */
  public static void refuse(CharSequence written, Place place) {
    if (written.toString().contains(OF_CONFIG_SERVER)) {
      refuseFormOfConfigServer(written, place);
    }
    if (written.toString().indexOf('@') < 0) {
      return;
    }
    refuseInvisible(written, place);
    String text = INVISIBLE.matcher(written).replaceAll(" ");
    if (!place.isIn("latchkey.")) {
      BARE.refuse(text, place);
    }
    if (place.isIn("spring.")) {
      PATH_ALONE.refuse(text, place);
    }
    MISTAKES.forEach(each -> each.refuse(text, place));
  }

  private static void refuseFormOfConfigServer(CharSequence text, Place place) {
    Matcher form = CONFIG_SERVER.matcher(text);
    if (form.find()) {
      throw new SecretLookupException(
          form.group(1),
          place,
          new LatchkeyException(
              "Only the server of Spring Cloud Config resolves this form, so that this text would be the value",
              "Write it as ${vault@%s%s}."
                  .formatted(form.group(2), form.group(3) == null ? "#field" : form.group(3))));
    }
  }

  /** Rejects a text that would have one more reference without its invisible characters. */
  private static void refuseInvisible(CharSequence text, Place place) {
    Matcher invisible = INVISIBLE.matcher(text);
    if (!invisible.find()) {
      return;
    }
    String character = "U+%04X".formatted(invisible.group().codePointAt(0));
    Matcher meant = UNRESOLVED.matcher(invisible.replaceAll(""));
    if (meant.results().count() > UNRESOLVED.matcher(text).results().count() && meant.find(0)) {
      throw new SecretLookupException(
          meant.group(),
          place,
          new LatchkeyException(
              "An invisible character (%s) hides its prefix".formatted(character),
              "Remove it: type the beginning of the reference again."));
    }
  }

  /** Rejects a reference in a file of a configuration tree, which Spring does not resolve. */
  public static void refuseUnresolved(CharSequence text, Place place) {
    Matcher unresolved = UNRESOLVED.matcher(text);
    if (!(text instanceof String) && unresolved.find()) {
      throw new SecretLookupException(
          unresolved.group(),
          place,
          new LatchkeyException(
              "Spring does not resolve placeholders in the files of a configuration tree",
              "Write the reference into a property of another file, such as"
                  + " application.properties."));
    }
  }

  private record Mistake(Pattern pattern, String reason, String action) {

    Mistake(String pattern, String reason, String action) {
      this(Pattern.compile(pattern), reason, action);
    }

    void refuse(CharSequence text, Place place) {
      Matcher matcher = pattern.matcher(text);
      if (matcher.find()) {
        String shown = matcher.group(1).replaceFirst("(?s)(" + START + ").*", "$1");
        throw new SecretLookupException(
            shown, place, new LatchkeyException(reason, action.formatted(shown)));
      }
    }
  }
}
