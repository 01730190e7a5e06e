package dev.latchkey.command.migrate.internal;

import dev.latchkey.command.internal.Advice;
import dev.latchkey.command.internal.StoreName;
import dev.latchkey.command.internal.file.Setting;
import dev.latchkey.command.internal.file.Setting.Form;
import dev.latchkey.command.internal.scan.Hit;
import dev.latchkey.command.internal.scan.Scan;
import dev.latchkey.secret.SecretReference;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The files with secrets that are not the application's configuration, or that cannot be changed.
 */
record OtherFiles(
    Scan scan,
    ApplicationFiles application,
    PropertySourceFiles annotated,
    ModuleFiles libraries,
    ApplicationModules applications,
    LocalFiles local,
    ImportConflicts imports,
    Advice advice) {

  static final String ALLOW_PATHS =
      "allow these paths in the application's policy: policy and check do not read files of @PropertySource";

  /** The secrets of further files are only counted. */
  private static final int MAX_FILES = 5;

  private static final Pattern BOOTSTRAP =
      Pattern.compile("(?:.*/)?bootstrap(?:-.+)?\\.(?:properties|ya?ml)");

  private static final Pattern RESOURCE =
      Pattern.compile("(?:(.+)/)?src/main/resources/(?:config/)?[^/]+\\.(?:properties|ya?ml)");

  private static final Pattern PACKAGED =
      Pattern.compile("(?:.+/)?src/main/(?:java|kotlin|groovy|scala|resources|webapp)/.+");

  /** The directories of other applications that have secrets in their configuration. */
  List<String> modules() {
    return List.copyOf(applications.directories());
  }

  static boolean hasBootstrap(Scan scan) {
    return scan.files().keySet().stream().anyMatch(BOOTSTRAP.asMatchPredicate());
  }

  /** Lists the manual steps for the remaining secrets, except for those that have advice. */
  List<String> manual(Set<Setting> advised) {
    List<String> manual = new ArrayList<>();
    scan.files().keySet().stream()
        .filter(each -> BOOTSTRAP.matcher(each).matches())
        .map(
            "%s: read by Spring Cloud only; move its properties to the application's configuration, with a spring.config.import such as vault://"
                ::formatted)
        .forEach(manual::add);
    application
        .unusable()
        .forEach((file, why) -> manual.add("%s: not changed, since it is %s".formatted(file, why)));
    List<Hit> inComments = new ArrayList<>();
    List<Hit> ofAnnotations = new ArrayList<>();
    for (Hit hit : scan.hits()) {
      String file = hit.file();
      if (isMigrated(hit)) {
        if (List.of(Form.COMMENT, Form.TEXT).contains(hit.setting().form())) {
          inComments.add(hit);
        }
      } else if (isOther(file) && !local.contains(file) && annotated.contains(file)) {
        if (List.of(Form.COMMENT, Form.TEXT).contains(hit.setting().form())) {
          inComments.add(hit);
        } else if (!advised.contains(hit.setting())) {
          ofAnnotations.add(hit);
        }
      }
    }
    byFile(inComments).forEach(each -> manual.add(subject(each) + ": in a comment; delete it"));
    ofAnnotations.forEach(each -> manual.add(howToPut(each)));
    if (!ofAnnotations.isEmpty()) {
      manual.add(ALLOW_PATHS);
    }
    manual.addAll(summedUp(elsewhere(true)));
    return manual;
  }

  /**
   * Lists the secrets that are not deployed with the application, as in tests and Compose files.
   */
  List<String> left() {
    List<String> left = new ArrayList<>();
    scan.hits().stream()
        .filter(each -> isOther(each.file()) && local.contains(each.file()))
        .forEach(each -> left.add(each + ": stays, since it is the value of this machine"));
    left.addAll(summedUp(elsewhere(false)));
    return left;
  }

  /** Lists the values that look like examples, except for those that have advice. */
  List<String> examples(Set<Setting> advised) {
    return scan.examples().stream()
        .filter(each -> isMigrated(each) && each.setting().form() != Form.COMMENT)
        .filter(each -> !advised.contains(each.setting()))
        .map(each -> each + ": looks like an example")
        .toList();
  }

  private List<Hit> elsewhere(boolean isPackaged) {
    return scan.hits().stream()
        .filter(
            it ->
                isOther(it.file()) && !local.contains(it.file()) && !annotated.contains(it.file()))
        .filter(it -> PACKAGED.matcher(it.file()).matches() == isPackaged)
        .toList();
  }

  private boolean isOther(String file) {
    return !BOOTSTRAP.matcher(file).matches()
        && !application.contains(file)
        && !libraries.contains(file)
        && !applications.files().contains(file);
  }

  /** Each file gets a path of its own if several have the property. */
  private String howToPut(Hit hit) {
    String field = hit.setting().name();
    boolean isShared =
        scan.hits().stream()
            .anyMatch(
                each -> each.setting().name().equals(field) && !each.file().equals(hit.file()));
    String path =
        isShared
            ? imports.path()
                + "/"
                + StoreName.of(hit.file().replaceAll("^src/main/resources/|\\.\\w+$", ""))
            : imports.path();
    Optional<String> obstacle = imports.obstacle(path);
    if (obstacle.isPresent()) {
      return hit + ": " + obstacle.get();
    }
    return "%s: in a file of @PropertySource; run `%s`, and replace the value with ${%s}"
        .formatted(
            hit,
            advice.command("secret", "put", path, field),
            SecretReference.parsePath(SecretReference.VAULT + "@" + path).at(field));
  }

  /** A line for each file of the application with such secrets, and one for all other files. */
  List<String> describe(Set<Hit> secrets) {
    Map<Boolean, List<Hit>> isOwn =
        scan.hits().stream()
            .filter(secrets::contains)
            .collect(Collectors.partitioningBy(each -> application.contains(each.file())));
    List<String> lines = new ArrayList<>();
    byFile(isOwn.getOrDefault(true, List.of())).forEach(each -> lines.add(subject(each)));
    List<List<Hit>> others = byFile(isOwn.getOrDefault(false, List.of()));
    if (!others.isEmpty()) {
      lines.add(others.size() == 1 ? subject(others.get(0)) : counted(others));
    }
    return lines;
  }

  private boolean isMigrated(Hit hit) {
    return application.contains(hit.file()) && !application.unusable().containsKey(hit.file());
  }

  /** Resources come first, since they can be configuration under another name. */
  private List<String> summedUp(List<Hit> hits) {
    List<List<Hit>> files = new ArrayList<>(byFile(hits));
    files.sort(Comparator.comparing(each -> otherName(each.get(0).file()).isEmpty()));
    int named = files.size() > MAX_FILES + 1 ? MAX_FILES : files.size();
    List<String> lines = new ArrayList<>();
    for (List<Hit> each : files.subList(0, named)) {
      lines.add(
          "%s: not in the configuration of the application%s"
              .formatted(subject(each), otherName(each.get(0).file())));
    }
    if (named < files.size()) {
      lines.add(counted(files.subList(named, files.size())));
    }
    return lines;
  }

  private String counted(List<List<Hit>> files) {
    return "%s secrets in %s other files: `%s` lists them"
        .formatted(
            files.stream().mapToInt(List::size).sum(), files.size(), advice.command("audit"));
  }

  private static List<List<Hit>> byFile(List<Hit> hits) {
    return List.copyOf(
        hits.stream()
            .collect(Collectors.groupingBy(Hit::file, TreeMap::new, Collectors.toList()))
            .values());
  }

  static String subject(List<Hit> ofFile) {
    return ofFile.size() == 1
        ? ofFile.get(0).toString()
        : "%s and %s more".formatted(ofFile.get(0), ofFile.size() - 1);
  }

  private static String otherName(String file) {
    Matcher resource = RESOURCE.matcher(file);
    if (!resource.matches()) {
      return "";
    }
    return resource.group(1) == null
        ? "; if it sets spring.config.name, pass that as --config-name"
        : "; if the module sets spring.config.name, pass that as --config-name, with the module as"
            + " --project";
  }
}
