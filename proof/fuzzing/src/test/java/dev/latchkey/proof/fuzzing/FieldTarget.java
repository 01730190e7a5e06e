package dev.latchkey.proof.fuzzing;

import static java.time.ZoneOffset.UTC;
import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.fields.annotation.Plaintext;
import dev.latchkey.fields.internal.value.ColumnCiphers;
import dev.latchkey.fields.internal.value.Context;
import dev.latchkey.fields.internal.value.Conventions;
import dev.latchkey.fields.internal.value.StoredForm;
import dev.latchkey.fields.internal.value.StoredValues;
import dev.latchkey.fields.internal.value.ValueCipher;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.sql.Timestamp;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Calendar;
import java.util.Currency;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import tools.jackson.databind.JsonNode;

/**
 * The values of columns, with one parser for each type. Content is read as a column of text and of
 * bytes stores it, and as the plaintext within a valid ciphertext.
 */
final class FieldTarget implements Target {

  private static final String COLUMN = "customer.value";

  /** Without {@code URL} and {@code InetAddress}, which would look up the name of a host. */
  private static final List<Class<?>> TYPES =
      List.of(
          String.class,
          byte[].class,
          char[].class,
          Character.class,
          Boolean.class,
          Integer.class,
          Long.class,
          Double.class,
          BigInteger.class,
          BigDecimal.class,
          UUID.class,
          URI.class,
          Locale.class,
          Currency.class,
          DayOfWeek.class,
          Duration.class,
          Period.class,
          Instant.class,
          LocalDate.class,
          LocalTime.class,
          LocalDateTime.class,
          OffsetDateTime.class,
          OffsetTime.class,
          ZonedDateTime.class,
          YearMonth.class,
          Date.class,
          Timestamp.class,
          Calendar.class,
          Map.class,
          JsonNode.class,
          Customer.class);

  private static final List<Conventions> CONVENTIONS =
      List.of(
          Conventions.JDBC,
          new Conventions(
              /* isApplication= */ true,
              UTC,
              UTC,
              ZoneId.of("Europe/Berlin"),
              /* hasUtcTimes= */ true,
              /* keepsOffsets= */ false,
              /* hasNanosecondDurations= */ true,
              /* hasOrdinals= */ false,
              /* written= */ null,
              /* json= */ null));

  private final ColumnCiphers ciphers;
  private final List<Context> contexts;
  private final ValueCipher<byte[]> asBytes;

  record Customer(String name, int age, List<BigDecimal> balances, Map<String, Instant> visits) {}

  FieldTarget() throws GeneralSecurityException {
    ciphers = ColumnCiphers.of(FixedKeyset.registry());
    contexts = List.of(Context.of(ciphers.keys(FixedKeyset.ID.name()), "customer", "value"));
    asBytes = ciphers.cipher(COLUMN, byte[].class, contexts, Conventions.JDBC, Plaintext.REFUSE);
  }

  @Override
  public Map<String, Parser> parsers() {
    Map<String, Parser> parsers = new HashMap<>();
    for (Class<?> type : TYPES) {
      List<ValueCipher<Object>> columns =
          CONVENTIONS.stream()
              .map(each -> ciphers.<Object>cipher(COLUMN, type, contexts, each, Plaintext.ACCEPT))
              .toList();
      parsers.put(type.getSimpleName(), content -> parse(columns, content));
    }
    return parsers;
  }

  private boolean parse(List<ValueCipher<Object>> columns, byte[] content) {
    read(columns.get(0), asBytes.toBytes(content), StoredForm.BYTES);
    read(columns.get(0), content, StoredForm.BYTES);
    boolean accepted = false;
    for (ValueCipher<Object> each : columns) {
      accepted |= read(each, content, StoredForm.TEXT);
    }
    return accepted;
  }

  /** What the application reads, it reads the same after re-encryption. */
  private static boolean read(ValueCipher<Object> column, byte[] stored, StoredForm form) {
    Object value;
    try {
      value = column.read(stored, form);
    } catch (IllegalArgumentException | IllegalStateException refusal) {
      if (!String.valueOf(refusal.getMessage()).contains(COLUMN)) {
        throw refusal;
      }
      Canary.refuseIn(refusal);
      return false;
    }
    try {
      byte[] replaced = StoredValues.of(column, form).reencrypt(stored, new byte[0]);
      assertThat(column.codec().isSame(column.read(replaced, form), value)).isTrue();
      return true;
    } catch (GeneralSecurityException ex) {
      throw new AssertionError("A value that is read cannot be re-encrypted", ex);
    }
  }
}
