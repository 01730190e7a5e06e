package dev.latchkey.proof.advice;

import dev.latchkey.proof.advice.schema.Blueprint;
import dev.latchkey.proof.advice.schema.Engine;
import dev.latchkey.proof.advice.schema.KeyForm;
import dev.latchkey.proof.advice.schema.Trait;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/**
 * One rollout of a generated application.
 *
 * @param rows the customers that its table starts with
 */
record Scenario(Engine engine, long seed, MigrationTool tool, Course course, int rows) {

  private static final int SMALL = 200;
  private static final int LARGE = 2_000;
  private static final int LARGEST = 20_000;

  /** Reads a {@link #name()}. */
  static Scenario named(String name) {
    String[] parts = name.toUpperCase(Locale.ROOT).split("-", -1);
    return new Scenario(
        Engine.valueOf(parts[0]),
        Long.parseLong(parts[1]),
        MigrationTool.valueOf(parts[2]),
        Course.valueOf(parts[3]),
        Integer.parseInt(parts[4]));
  }

  /** Both ways of the guide, and one of the other courses. Tools, courses and sizes take turns. */
  static Stream<Scenario> of(Engine engine, int seed) {
    int turn = seed + seed / KeyForm.of(engine).size();
    MigrationTool[] tools = MigrationTool.values();
    List<Course> detours =
        new ArrayList<>(
            EnumSet.complementOf(
                EnumSet.of(
                    Course.GUIDE_AND_BACK,
                    Course.WITH_A_PAUSE,
                    Course.WITH_A_DUPLICATE_IN_THE_PAUSE)));
    KeyForm key = Blueprint.generate(engine, seed).key();
    if (key == KeyForm.LOWER_CASE) {
      detours.remove(Course.WITH_LATE_CASE_FOLDING); // an obstacle, which cannot be overlooked
    }
    Course detour = detours.get(turn % detours.size());
    int rows = turn % 3 == 0 ? LARGE : SMALL;
    List<Scenario> all = new ArrayList<>();
    all.add(
        new Scenario(
            engine, seed, tools[turn % 2], Course.GUIDE_AND_BACK, seed == 0 ? LARGEST : rows));
    all.add(new Scenario(engine, seed, tools[(turn + engine.either(1, 0)) % 2], detour, SMALL));
    if (key != KeyForm.NULLS_NOT_DISTINCT) { // an obstacle to the pause
      all.add(new Scenario(engine, seed, tools[turn % 2], Course.WITH_A_PAUSE, SMALL));
    }
    if (seed < tools.length) {
      all.add(new Scenario(engine, seed, tools[seed], Course.WITH_A_DUPLICATE_IN_THE_PAUSE, SMALL));
    }
    return all.stream();
  }

  String name() {
    return "%s-%s-%s-%s-%s".formatted(engine, seed, tool, course, rows).toLowerCase(Locale.ROOT);
  }

  /** Only some scenarios of a seed have next columns, so each key is tried with and without. */
  Blueprint blueprint() {
    Set<Trait> traits = new HashSet<>(course.requiredTraits());
    boolean isInGuide = (seed / 2 + engine.either(0, 1)) % 2 == 0;
    if (isInGuide == (course == Course.GUIDE_AND_BACK)
        && course != Course.WITH_A_LATE_NEXT_COLUMN) {
      traits.add(Trait.NEXT_COLUMN);
    }
    return Blueprint.generate(engine, seed, traits);
  }

  void verify(Path directory) throws IOException {
    Transcript transcript = new Transcript();
    transcript.note(name(), blueprint().toString());
    transcript.verify(
        Path.of("target", "advice", name() + ".txt"),
        () -> {
          try (Rollout rollout =
              Rollout.begin(blueprint(), rows, directory.resolve(name()), transcript)) {
            course.follow(new Operator(rollout, tool, transcript), rollout);
          }
        });
  }
}
