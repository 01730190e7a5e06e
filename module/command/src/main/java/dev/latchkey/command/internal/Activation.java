package dev.latchkey.command.internal;

import static java.util.stream.Collectors.joining;

import dev.latchkey.command.internal.file.Setting;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.cloud.CloudPlatform;
import org.springframework.core.env.Environment;
import org.springframework.core.env.Profiles;

/**
 * The conditions under which Spring Boot uses a document.
 *
 * @param profile the profile in the name of its file
 * @param expressions those of {@code on-profile}, one of which has to match
 * @param platform that of {@code on-cloud-platform}; empty if there is none
 * @param file the name of a profile's file, which an import activates too; otherwise empty
 */
public record Activation(
    @Nullable String profile, List<String> expressions, String platform, String file) {

  private static final Pattern PROFILE = Pattern.compile("[^\\s!&|()]++");

  /** Each combination of the profiles in an expression is tried. */
  private static final int MAX_PROFILES = 10;

  public static Activation of(@Nullable String profile, List<Setting> document) {
    return new Activation(
        profile,
        values("onprofile", document),
        String.join(",", values("oncloudplatform", document)),
        "");
  }

  /** The same conditions in the file with a path. */
  public Activation in(String path) {
    return profile == null
        ? this
        : new Activation(profile, expressions, platform, path.replaceAll(".*/|\\.\\w+$", ""));
  }

  /** The elements of a list or of a text with commas, under any spelling of the name. */
  private static List<String> values(String condition, List<Setting> document) {
    return document.stream()
        .filter(
            each ->
                each.name()
                    .toLowerCase(Locale.ROOT)
                    .replaceAll("[-_]|\\[\\d+]$", "")
                    .equals("spring.config.activate." + condition))
        .flatMap(each -> Stream.of(each.value().split(",")))
        .map(String::strip)
        .filter(each -> !each.isEmpty())
        .toList();
  }

  /**
   * Returns the folder for the document's secrets, relative to the secrets of its file without a
   * profile.
   */
  public String folder() {
    String condition =
        String.join("|", expressions)
            .replace("!", "not-")
            .replaceAll("\\s*&\\s*", "-and-")
            .replaceAll("\\s*\\|\\s*", "-or-");
    return Stream.of(profile, condition, platform.isEmpty() ? "" : "on-" + platform)
        .filter(each -> each != null && !each.isEmpty())
        .map(each -> "/" + StoreName.of(each).replaceAll("-*-(and|or|not)-+", "-$1-"))
        .collect(joining());
  }

  /** The ways to activate the document with no more profiles than necessary. */
  public List<Selection> selections(ImportedProfiles imported) {
    List<String> ofFile = profile == null ? List.of() : imported.toActivate(profile);
    CloudPlatform required = Selection.platform(platform).orElse(null);
    return (expressions.isEmpty()
            ? Stream.of(List.<String>of())
            : expressions.stream().flatMap(each -> smallestMatches(each).stream()))
        .map(each -> Stream.concat(ofFile.stream(), each.stream()).distinct().toList())
        .map(each -> new Selection(each, required))
        .toList();
  }

  private static List<List<String>> smallestMatches(String expression) {
    List<String> names =
        PROFILE
            .matcher(expression)
            .results()
            .map(MatchResult::group)
            .distinct()
            .limit(MAX_PROFILES)
            .toList();
    List<List<String>> matches = new ArrayList<>();
    for (int combination = 0; combination < 1 << names.size(); combination++) {
      int bits = combination;
      List<String> active =
          IntStream.range(0, names.size())
              .filter(i -> ((bits >> i) & 1) == 1)
              .mapToObj(names::get)
              .toList();
      if (matches.stream().noneMatch(active::containsAll) && matches(expression, active)) {
        matches.add(active);
      }
    }
    return matches;
  }

  public boolean isConditional() {
    return profile != null || !expressions.isEmpty() || !platform.isEmpty();
  }

  /**
   * Whether the document is active because of a profile or a platform that it names. An import, or
   * an expression such as {@code !test}, activates a document without selecting it.
   */
  public boolean isSelectedIn(Environment environment) {
    Stream<String> named =
        Stream.concat(
            Stream.ofNullable(profile),
            PROFILE.matcher(String.join("|", expressions)).results().map(MatchResult::group));
    return holdsIn(environment)
        && (!platform.isEmpty() || named.anyMatch(activeProfiles(environment)::contains));
  }

  public boolean holdsIn(Environment environment) {
    List<String> active = activeProfiles(environment);
    return (profile == null || active.contains(profile) || Environments.hasFile(file, environment))
        && (expressions.isEmpty() || expressions.stream().anyMatch(each -> matches(each, active)))
        && Selection.platform(platform).map(each -> each.isActive(environment)).orElse(true);
  }

  private static List<String> activeProfiles(Environment environment) {
    String[] named = environment.getActiveProfiles();
    return List.of(named.length == 0 ? environment.getDefaultProfiles() : named);
  }

  private static boolean matches(String expression, List<String> active) {
    try {
      return Profiles.of(expression).matches(active::contains);
    } catch (IllegalArgumentException ex) {
      return false; // Spring Boot refuses the expression if it reads the file
    }
  }
}
