package dev.latchkey.benchmarks.growth;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.springframework.core.NestedExceptionUtils;

/**
 * Measures each feature at a usual size and at ten times that size. The arguments are the number of
 * rounds (default: 3), and the beginnings of the names of cases (default: all).
 */
public final class Growth {

  /** The cases of one subject share their applications. */
  static final List<Function<Applications, List<Case>>> SUBJECTS =
      List.of(
          it -> new ValueCases(it).all(),
          it -> new EntityCases(it).all(),
          it -> new SchemaCases(it).all(),
          it -> new LookupCases(it).all(),
          it -> new MaskingCases(it).all(),
          it -> new KeyCases(it).all(),
          it -> new CommandCases(it).all());

  private Growth() {}

  public static void main(String[] arguments) throws Exception {
    int rounds = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 3;
    List<String> names = Stream.of(arguments).skip(1).toList();
    List<String> known = new ArrayList<>();
    int measured = 0;
    List<Exception> failures = new ArrayList<>();
    System.out.println(Meter.HEADING);
    for (Function<Applications, List<Case>> subject : SUBJECTS) {
      try (Applications applications = new Applications()) {
        for (Case each : subject.apply(applications)) {
          known.add(each.name());
          if (names.isEmpty() || names.stream().anyMatch(each.name()::startsWith)) {
            try {
              System.out.println(Meter.measure(each, rounds));
            } catch (Exception ex) { // the other cases still get their figures
              System.err.println(
                  each.name() + " has failed: " + NestedExceptionUtils.getMostSpecificCause(ex));
              failures.add(ex);
            }
            measured++;
          }
        }
      }
    }
    if (!failures.isEmpty()) {
      throw failures.get(0);
    }
    if (measured == 0) {
      throw new IllegalArgumentException(
          "No case begins with %s. The cases are %s.".formatted(names, known));
    }
  }
}
