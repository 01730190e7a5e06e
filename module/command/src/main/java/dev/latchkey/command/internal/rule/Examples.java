package dev.latchkey.command.internal.rule;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Recognizes what people write where a secret belongs. */
final class Examples {

  private static final Pattern WHOLE =
      Pattern.compile(
          "<[\\p{L}\uFFFD _./'-]++\\d{0,3}+[\\p{L}\uFFFD _-]*+>[)\\]}.]*+|\\[[\\p{L}\uFFFD _.-]*+]"
              + "|\\{[\\p{L}\uFFFD _.-]*+}|\\$[a-z]++_[a-z_]++"
              + "|\\$[a-zA-Z]*(?:[pP]assword|[tT]oken|[sS]ecret)"
              + "|[*xX.?#_ \uFF0A\uFF1F-]++|([a-z])\\1{4,}+|[\"']{2}|[|>][+-]?|~"
              + "|(?i:none|null|nil|n/a|unset|undefined|empty|string|(?:en|dis)abled|required)"
              + "|(?:[A-Z][A-Z0-9]*+[_-])++(?:PASSWORD|PASS_?PHRASE|PASS|PWD|SECRET|KEY|TOKEN)\\d?|<[A-Za-z_-]++|sk(?:-[a-z]{1,12}+)++"
              + "|(?i:your)[a-zA-Z]*(?i:password|pass|secret|key|token)(?i:here)?"
              + "|[\\p{IsHan}\\p{IsHangul}][\\p{L} ]*+");

  /** A secret that was blanked out, and the keys in the manuals of AWS. */
  private static final Pattern PART =
      Pattern.compile("[xX]{5}|[-_]xxx|-\\?{2}|\\*{4}|\\.{3}$|\u2026|EXAMPLE(?:KEY)?$");

  /** Words that ask the reader to act. */
  private static final Set<String> REQUESTS =
      Words.set(
          """
          your yours here changeme changethis replaceme replace insert enter paste fill todo fixme
          tbd placeholder redacted removed xxx xxxx sua tu votre
          """);

  /** Words that describe a placeholder, but are also part of the names of projects. */
  private static final Set<String> ADJECTIVES =
      Words.set("example sample hidden dummy fake mock unused");

  /** The words with which a placeholder describes its subject. */
  private static final Set<String> KINDS =
      Words.set("api access client signing private jwt auth admin db user app test oauth2 for");

  private static final Set<String> SUBJECTS =
      Words.set(
          "password passwd pass pwd pw secret key apikey token credentials id value senha passe");

  private static final Set<String> FILLERS =
      Words.set("me this it in to be with the a an own please not set change changed update later");

  private static final Pattern WORD = Pattern.compile("[a-z]{1,24}|16|32|64|128|256|512|s3|oauth2");

  private static final Pattern PLAIN = Pattern.compile("[\\w .'-]++");

  private static final int MAX_LENGTH = 200;

  private Examples() {}

  static boolean isLikely(String value) {
    String text = value.strip();
    return text.length() <= MAX_LENGTH
        && (WHOLE.matcher(text).matches() || PART.matcher(text).find() || isRequest(text));
  }

  /** A request such as {@code put-your-key-here} has only words, and names what it asks for. */
  private static boolean isRequest(String text) {
    List<String> words = Words.of(text);
    if (words.isEmpty()
        || !PLAIN.matcher(text).matches()
        || !words.stream().allMatch(each -> WORD.matcher(each).matches())) {
      return false;
    }
    List<String> rest =
        words.stream()
            .filter(
                each ->
                    !REQUESTS.contains(each)
                        && !ADJECTIVES.contains(each)
                        && !FILLERS.contains(each))
            .toList();
    if (rest.isEmpty()) {
      return words.size() > 1 || !FILLERS.contains(words.get(0));
    }
    if (words.get(0).equals("please") && words.contains("change")) {
      return true;
    }
    boolean isDescribed =
        !Collections.disjoint(words, ADJECTIVES)
            && rest.stream().allMatch(each -> SUBJECTS.contains(each) || KINDS.contains(each));
    return (isDescribed || !Collections.disjoint(words, REQUESTS) || words.get(0).equals("change"))
        && !Collections.disjoint(words, SUBJECTS);
  }

  /** Whether a value has the adjective of its name, as {@code SAMPLE_PASSWORD=sample_password}. */
  static boolean isNamedAfterProject(Name name, String value) {
    List<String> words = Words.of(value);
    return Collections.disjoint(words, REQUESTS)
        && words.stream()
            .anyMatch(each -> ADJECTIVES.contains(each) && name.words().indexOf(each) == 0);
  }
}
