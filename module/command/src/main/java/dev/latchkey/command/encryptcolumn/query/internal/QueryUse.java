package dev.latchkey.command.encryptcolumn.query.internal;

/** What a query does with an attribute, beyond selecting it or testing it for null. */
public enum QueryUse {
  EQUALITY("searches by %s, which has no blind index that this query can use"),
  IGNORING_CASE("searches by %s ignoring case, which needs an index with CASE_FOLD"),
  COMPARISON("compares %s with a pattern or a range"),
  FUNCTION("computes with %s"),
  SORT("sorts or groups by %s"),
  SQL("uses the column of %s in SQL, which sees ciphertexts");

  private final String description;

  QueryUse(String description) {
    this.description = description;
  }

  /** Whether a blind index makes it work on ciphertexts. */
  public boolean worksWithIndex(boolean foldsCase) {
    return this == EQUALITY || (this == IGNORING_CASE && foldsCase);
  }

  public String of(String attribute) {
    return description.formatted(attribute);
  }
}
