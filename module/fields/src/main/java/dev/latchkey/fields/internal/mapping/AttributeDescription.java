package dev.latchkey.fields.internal.mapping;

import dev.latchkey.LatchkeyException;
import dev.latchkey.fields.annotation.Normalization;
import dev.latchkey.fields.annotation.Plaintext;
import dev.latchkey.fields.internal.value.StoredForm;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/**
 * An encrypted attribute as a tool knows it from compiled classes, without keys and without a
 * running application.
 *
 * @param name such as {@code Customer.email}
 * @param history null if the attribute is not audited
 * @param brokenMethods the methods of the application that ciphertexts break, or may break
 * @param doubt what only the application knows, such as "its type"; null if there is nothing
 */
public record AttributeDescription(
    String name,
    Class<?> type,
    Place place,
    Encryption encryption,
    Storage storage,
    @Nullable Index index,
    @Nullable History history,
    Review review,
    List<BrokenMethod> brokenMethods,
    @Nullable String doubt) {

  /**
   * A method that uses the attribute.
   *
   * @param willFail whether Latchkey will refuse its calls
   */
  public record BrokenMethod(String sentence, boolean willFail) {}

  /**
   * Where the values are stored, as Spring Boot derives the names.
   *
   * @param schema null for the default schema
   * @param id the columns of the primary key; empty until the database has named those of an ID
   *     that is not a single plain column
   */
  public record Place(
      @Nullable String schema, String table, String column, List<String> id, boolean isCertain) {

    /** Whether the names are certain, but need the quotes or the primary key of the database. */
    public boolean needsDatabase() {
      return isCertain && (id.isEmpty() || (schema + table + column + id).contains("\""));
    }

    /** This place with other quotes instead of double quotes. */
    public Place quotedBy(UnaryOperator<String> quotes) {
      UnaryOperator<String> sql =
          it -> it.startsWith("\"") ? quotes.apply(it.replace("\"", "")) : it;
      return new Place(
          schema == null ? null : sql.apply(schema),
          sql.apply(table),
          sql.apply(column),
          id.stream().map(sql).toList(),
          isCertain);
    }

    /** Returns this place with its table's primary key. Without one, the place is not certain. */
    public Place withId(List<String> primaryKey) {
      return new Place(schema, table, column, primaryKey, !primaryKey.isEmpty());
    }
  }

  /**
   * What {@code @Encrypted} declares.
   *
   * @param row what ciphertexts are bound to, or null
   * @param context the names to which ciphertexts are bound; empty for those of the column
   * @param converter the simple name of the converter that has encrypted it so far, or null
   */
  public record Encryption(
      String keyset,
      @Nullable Row row,
      String context,
      Plaintext plaintext,
      @Nullable String converter) {}

  /** A column that identifies the row. The text of its value is part of the ciphertext. */
  public record Row(String attribute, String column, Class<?> type) {}

  /**
   * How the values are stored.
   *
   * @param decimal null unless the attribute is a decimal number or a time
   */
  public record Storage(
      StoredForm form, AttributeColumn.Mapping mapping, @Nullable Decimal decimal) {}

  /**
   * How a mapping rounds a number, or the seconds of a time.
   *
   * @param scale null if it does not
   * @param annotation the simple name of the annotation that declares the scale, or would
   */
  public record Decimal(Kind kind, @Nullable Integer scale, String annotation) {

    /** The kinds of values that a mapping can round. */
    public enum Kind {
      DECIMAL,
      /** Is rounded only once it is mapped to a decimal type. */
      FLOATING_POINT,
      TIME,
      /** A {@code java.util.Date}, which has milliseconds. */
      DATE;

      /**
       * Returns the kind of a Java type, or null if its values are never rounded.
       *
       * @param isDecimalInSql whether the mapping names a decimal type for the column
       */
      public static @Nullable Kind of(String type, boolean isDecimalInSql) {
        if (type.matches("double|float|java\\.lang\\.(Double|Float)")) {
          return isDecimalInSql ? DECIMAL : FLOATING_POINT;
        }
        if (type.matches("java\\.time\\.(\\w*Time|Instant)|java\\.sql\\.Timestamp")) {
          return TIME;
        }
        return switch (type) {
          case "java.math.BigDecimal" -> DECIMAL;
          case "java.util.Date" -> DATE;
          default -> null;
        };
      }

      public boolean isTime() {
        return this == TIME || this == DATE;
      }
    }
  }

  /**
   * A blind index.
   *
   * @param next its next column; null if it has none
   * @param statesNormalization whether the annotation names it, instead of leaving the default
   * @param uniqueKeys the columns of all unique keys of the entity, without quotes
   */
  public record Index(
      String column,
      @Nullable String next,
      String keyset,
      Normalization normalization,
      boolean statesNormalization,
      List<Normalization> formerly,
      List<List<String>> uniqueKeys) {}

  /** The table in which Envers keeps earlier values, and whether it has the blind index too. */
  public record History(String table, boolean hasIndex) {}

  /**
   * What startup will say. It accepts the mapping if both {@code refusal} and {@code unexamined}
   * are null.
   *
   * @param unexamined the part of the mapping that only startup checks, such as {@code @Formula}
   * @param warnings what startup accepts with a warning
   */
  public record Review(
      @Nullable LatchkeyException refusal, @Nullable String unexamined, List<String> warnings) {

    /** Sentences for the report, without their last period. */
    public Stream<String> lines() {
      if (refusal != null) {
        return Stream.of(
            "Startup will fail: " + refusal.getMessage(),
            StringUtils.trimTrailingCharacter(refusal.action(), '.'));
      }
      return Stream.concat(
          warnings.stream(),
          Stream.ofNullable(unexamined)
              .map(
                  each ->
                      "Not examined: %s. Start the application on a test database before you alter the table"
                          .formatted(each)));
    }
  }

  /** This attribute with something that only the application knows. */
  public AttributeDescription inDoubt(String what) {
    return new AttributeDescription(
        name, type, place, encryption, storage, index, history, review, brokenMethods, what);
  }

  /** This attribute with other names in the database. */
  public AttributeDescription at(Place other) {
    return new AttributeDescription(
        name, type, other, encryption, storage, index, history, review, brokenMethods, doubt);
  }

  /** Returns a copy with the methods of other modules. Only those that will fail are problems. */
  public AttributeDescription withMethods(List<BrokenMethod> others) {
    Stream<String> sentences =
        others.stream()
            .filter(it -> !it.willFail && !brokenMethods.contains(it))
            .map(BrokenMethod::sentence);
    List<BrokenMethod> broken =
        Stream.concat(brokenMethods.stream(), others.stream().filter(BrokenMethod::willFail))
            .distinct()
            .toList();
    Review longer =
        new Review(
            review.refusal,
            review.unexamined,
            Stream.concat(review.warnings.stream(), sentences).toList());
    return new AttributeDescription(
        name, type, place, encryption, storage, index, history, longer, broken, doubt);
  }

  /** The table as SQL names it. */
  public String qualifiedTable() {
    return place.schema == null ? place.table : place.schema + "." + place.table;
  }

  public String column() {
    return place.column;
  }

  public String keyset() {
    return encryption.keyset;
  }

  public StoredForm form() {
    return storage.form;
  }

  @Override
  public String toString() {
    return qualifiedTable() + "." + column();
  }
}
