package dev.latchkey.benchmarks.growth;

/**
 * One row of the table: some work at a usual size, and at ten times that size.
 *
 * @param unit what the size counts
 */
record Case(String name, int size, String unit, Kind kind, Sized work, Sized baseline) {

  enum Kind {
    /** The cost at the size 1 is subtracted, so that a startup does not hide the growth. */
    GROWING,
    /** The work is one call, whose cost should not depend on the size. */
    CONSTANT,
    /** The work is compared with other work of the same size. */
    TWIN
  }

  /** Does the work once, and throws if its result is wrong. It can be repeated. */
  interface Work {
    void run() throws Exception;
  }

  /** Prepares the work of a size. That time does not count. */
  interface Sized {
    Work at(int size) throws Exception;
  }

  static Case growing(String name, int size, String unit, Sized work) {
    return new Case(name, size, unit, Kind.GROWING, work, work);
  }

  static Case constant(String name, int size, String unit, Sized work) {
    return new Case(name, size, unit, Kind.CONSTANT, work, work);
  }

  static Case twins(String name, int size, String unit, Sized work, Sized twin) {
    return new Case(name, size, unit, Kind.TWIN, work, twin);
  }

  int largeSize() {
    return kind == Kind.TWIN ? size : 10 * size;
  }

  /**
   * Returns the ratio of two costs, which is 10 for work that grows in proportion to its size. It
   * is NaN if the noise hides the work behind the fixed cost.
   */
  double ratio(double large, double usual, double ofOne) {
    if (Math.min(large, usual) <= ofOne) {
      return Double.NaN;
    }
    return kind == Kind.GROWING
        ? 10 * ((large - ofOne) / (largeSize() - 1)) / ((usual - ofOne) / (size - 1))
        : large / usual;
  }

  static void require(boolean isDone, Object result) {
    if (!isDone) {
      throw new IllegalStateException("The work was not done: %.3000s".formatted(result));
    }
  }
}
