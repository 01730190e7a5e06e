package dev.latchkey.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.util.ClassUtils;

/**
 * Limits circles: classes that depend on each other, directly or transitively. The dependencies are
 * those that {@code jdeps} reports, because ArchUnit does not see the use of a constant.
 */
final class BeInNoLargeCircle extends ArchCondition<JavaClass> {

  /** A user and what it uses. A nested class counts as part of its top-level class. */
  private static final Pattern DEPENDENCY =
      Pattern.compile("(?m)^ +(dev\\.latchkey[\\w.]+)\\S* +-> +(dev\\.latchkey[\\w.]+)");

  private final int limit;

  private final Map<String, Set<String>> uses = new HashMap<>();

  private final Map<String, Set<String>> reachable = new HashMap<>();

  BeInNoLargeCircle(int limit) {
    super("be in no circle of more than %d classes", limit);
    this.limit = limit;
  }

  /** The number of classes in the largest circle; 0 if there is none. */
  static int largest(JavaClasses classes) {
    BeInNoLargeCircle condition = new BeInNoLargeCircle(0);
    condition.init(classes);
    return classes.stream().mapToInt(each -> condition.circleOf(each).size()).max().orElse(0);
  }

  @Override
  public void init(Collection<JavaClass> classes) {
    Stream<String> paths = classes.stream().map(BeInNoLargeCircle::pathOf).distinct();
    String[] arguments =
        Stream.concat(Stream.of("-verbose:class", "-filter:none"), paths).toArray(String[]::new);
    StringWriter text = new StringWriter();
    PrintWriter output = new PrintWriter(text);
    int status = ToolProvider.findFirst("jdeps").orElseThrow().run(output, output, arguments);
    assertThat(status).as(text::toString).isZero();
    DEPENDENCY
        .matcher(text.toString())
        .results()
        .filter(each -> !each.group(1).equals(each.group(2)))
        .forEach(
            each ->
                uses.computeIfAbsent(each.group(1), user -> new HashSet<>()).add(each.group(2)));
    assertThat(uses).as("what jdeps reports").isNotEmpty();
  }

  /** The jar or the directory of classes that contains a class. */
  private static String pathOf(JavaClass type) {
    String file = type.getSource().orElseThrow().getUri().toString();
    String root = file.substring(0, file.lastIndexOf(type.getName().replace('.', '/')));
    return Path.of(URI.create(root.replaceAll("^jar:|!/$", ""))).toString();
  }

  private Set<String> circleOf(JavaClass item) {
    return reachableFrom(item.getName()).stream()
        .filter(other -> reachableFrom(other).contains(item.getName()))
        .map(ClassUtils::getShortName)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  @Override
  public void check(JavaClass item, ConditionEvents events) {
    Set<String> circle = circleOf(item);
    boolean fits = circle.size() <= limit;
    events.add(
        new SimpleConditionEvent(
            item, fits, "%s is in the circle %s".formatted(item.getName(), circle)));
  }

  private Set<String> reachableFrom(String start) {
    return reachable.computeIfAbsent(start, this::traverse);
  }

  private Set<String> traverse(String start) {
    Set<String> found = new HashSet<>();
    Deque<String> next = new ArrayDeque<>(Set.of(start));
    while (!next.isEmpty()) {
      for (String used : uses.getOrDefault(next.pop(), Set.of())) {
        if (found.add(used)) {
          next.push(used);
        }
      }
    }
    return found;
  }
}
