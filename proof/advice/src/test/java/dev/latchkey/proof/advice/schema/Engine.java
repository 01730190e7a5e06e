package dev.latchkey.proof.advice.schema;

/** The database servers on which advice is followed. */
public enum Engine {
  POSTGRESQL,
  MYSQL;

  /** Selects the variant for this server. */
  public <T> T either(T onPostgreSql, T onMySql) {
    return this == POSTGRESQL ? onPostgreSql : onMySql;
  }

  public String quote(String name) {
    String quote = either("\"", "`");
    return quote + name.replace(quote, quote + quote) + quote;
  }
}
