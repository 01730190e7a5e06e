package dev.latchkey.fields.internal.value;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.latchkey.fields.internal.codec.FieldCodec;
import dev.latchkey.fields.internal.value.ConverterInstances.Instance;
import dev.latchkey.internal.problem.Request;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;
import org.springframework.util.ObjectUtils;

/**
 * The application's converter that has encrypted a column so far. Its text is the plain form of
 * that column: wherever a mode reads or writes plaintext, it reads or writes through the converter.
 *
 * <p>The converter may have a wrong key, and most converters do not notice that. So whatever
 * replaces a stored text, or is computed from it, uses {@link #readChecked}. No text of the
 * converter's exceptions is passed on, since it may contain a value.
 */
public final class FormerCipher {

  /** What belongs to all advice to accept rows of a column that has no converter. */
  public static final String ADVICE =
      "If other code has encrypted the rows, as in an older dump, first name it in @Formerly(converter = ...). Otherwise its ciphertexts become the values.";

  /** How a single row moves. Saving its entity writes nothing, since no attribute has changed. */
  public static final String BY_HAND =
      "Check the value, and save it through the application with a JPQL update";

  /** The character that a decoder returns for bytes that are not text. */
  private static final char REPLACEMENT = 0xFFFD;

  /** From this length on, neither a value nor its ciphertext contains the other by chance. */
  private static final int SHORTEST_CIPHERTEXT = 12;

  private final String name;
  private final ConverterInstances instances;

  /** The variant for Latchkey's own work; null if this is that variant. */
  private final @Nullable FormerCipher background;

  private final ConverterProbes probes;
  private final NullTexts nulls = new NullTexts(this);
  private volatile boolean acceptsUnchanged;

  /** What a result that cannot be used says about its row. */
  enum Sign {
    /** The text came back, and the converter cannot have written it. */
    PLAINTEXT,
    /** The text came back, and may be the ciphertext of another key. */
    UNCHANGED,
    /** The text decrypted to bytes that are not text. */
    GARBAGE,
    /** The text decrypted to null, which the converter encrypts like a value. */
    NULL,
    /** The text resembles an encrypted null, but the converter also returns null when it fails. */
    NULL_OR_FAILURE,
    OTHER
  }

  /** Why the converter's result for a row cannot be used. The message contains no value. */
  public static final class Failure extends IllegalStateException {

    private static final long serialVersionUID = 1;

    final Sign sign;

    private Failure(String message, Sign sign) {
      super(message);
      this.sign = sign;
    }
  }

  /**
   * Wraps a converter for the application's requests.
   *
   * @param name the simple name of its class
   */
  public FormerCipher(String name, ConverterInstances instances) {
    this(name, instances, new FormerCipher(name, instances, /* background= */ null));
  }

  private FormerCipher(
      String name, ConverterInstances instances, @Nullable FormerCipher background) {
    this.name = name;
    this.instances = instances;
    this.background = background;
    this.probes = new ConverterProbes(this, instances);
  }

  public String name() {
    return name;
  }

  /** Returns the variant for jobs and checks, which shares no instance with another thread. */
  FormerCipher inBackground() {
    return background == null ? this : background;
  }

  ConverterProbes probes() {
    return probes;
  }

  /** Creates the converter. The message of a failure may contain a secret. */
  public void create() {
    instances.create();
  }

  /** Lets the runs of this process take plaintext that the converter returns as it is. */
  public void acceptUnchanged() {
    inBackground().acceptsUnchanged = true;
  }

  boolean acceptsUnchanged() {
    return acceptsUnchanged;
  }

  /** Whether a text represents null. For any other text, a result of null may hide a failure. */
  boolean standsForNull(String stored) {
    return stored.isBlank() ? returnsNull(stored) : nulls.isOwn(stored);
  }

  /** Whether NULL or a blank text represents null. */
  public boolean readsAsNull(@Nullable String stored) {
    return (stored == null || stored.isBlank()) && returnsNull(stored);
  }

  boolean returnsNull(@Nullable String stored) {
    try {
      return call(it -> it.decrypt().apply(stored)) == null;
    } catch (Failure ex) {
      return false;
    }
  }

  /** Whether the converter returns a value for a text, or for NULL. */
  public boolean readsAsValue(@Nullable String stored) {
    try {
      return call(it -> it.decrypt().apply(stored)) != null;
    } catch (Failure ex) {
      return false;
    }
  }

  /** Returns the text that the mode write stores for null; null if it stores NULL. */
  public @Nullable String textOfNull() {
    String text = encryptNull();
    return text != null && (readsAsNull(text) || readsAsValue(text) || needs(text)) ? text : null;
  }

  /**
   * Returns the text that replaces NULL on the way back to the converter; null if NULL stays. A
   * converter that reads NULL as null gets no text but its blank one.
   */
  public @Nullable String textToRestoreNull() {
    String text = encryptNull();
    if (text == null || readsAsNull(text)) {
      return text;
    }
    return needs(text) || (!returnsNull(null) && readsAsValue(text)) ? text : null;
  }

  /** Whether a text is the constant one for null, and the converter cannot read NULL instead. */
  private boolean needs(String text) {
    return !returnsNull(null) && standsForNull(text);
  }

  @Nullable String encryptNull() {
    try {
      return call(it -> it.encrypt().apply(null)) instanceof String text ? text : null;
    } catch (Failure ex) {
      return null;
    }
  }

  /** Reads a text as the application did before. */
  <T> T read(String stored, FieldCodec<T> codec) {
    return typed(required(call(it -> it.decrypt().apply(stored))), codec);
  }

  @SuppressWarnings("unchecked") // checked against the codec's type
  private <T> T typed(Object value, FieldCodec<T> codec) {
    if (!ClassUtils.isAssignableValue(codec.type().getRawClass(), value)) {
      throw failure("returned a " + value.getClass().getSimpleName());
    }
    return (T) value;
  }

  /** Reads a text, and fails for every sign that the result is not the value of the row. */
  <T> T readChecked(String stored, FieldCodec<T> codec) {
    T value = readPlausible(stored, codec, acceptsUnchanged);
    // instances may still share state, in a static field or in a bean
    if (!readsAs(stored, value, codec)) {
      throw failure(
          "returned two different values for the same text, so it may not be thread-safe. Run the action reencrypt in a process of its own");
    }
    return value;
  }

  /** Compares without ignored fields, which the converter may leave at their defaults. */
  private <T> boolean readsAs(String stored, T value, FieldCodec<T> codec) {
    return isSame(read(stored, codec), value, codec.withoutIgnored());
  }

  /** Reads a text once, and fails for the signs that one result can show. */
  <T> T readPlausible(String stored, FieldCodec<T> codec, boolean takesPlaintext) {
    Object result = call(it -> it.decrypt().apply(stored));
    if (result == null) {
      Sign sign = nulls.signOf(stored);
      throw sign == Sign.OTHER
          ? failure("returned null")
          : new Failure(
              name
                  + " returned null, but its text for null varies, so that may hide a failure. If the row has no value, set the column to NULL",
              sign);
    }
    T value = typed(result, codec);
    if (isEcho(value, stored)) {
      boolean isPlaintext = probes.isForeign(stored, codec);
      if (!isPlaintext || !isUnchanged(value, stored)) {
        throw new Failure(
            name
                + " returned the stored text unchanged, or nearly so, which is either plaintext or the ciphertext of another key. "
                + BY_HAND,
            isPlaintext ? Sign.PLAINTEXT : Sign.UNCHANGED);
      }
      if (!takesPlaintext) {
        throw new Failure(
            "%s returned the stored text unchanged, which seems to be plaintext. Look at the row first. Then confirm its text with %s, or save it through the application with a JPQL update"
                .formatted(name, Request.ACCEPT_UNCHANGED),
            Sign.PLAINTEXT);
      }
      return value;
    }
    if (text(value, codec).indexOf(REPLACEMENT) >= 0) {
      throw new Failure(
          name + " returned text with U+FFFD, as with a wrong key or another default charset",
          Sign.GARBAGE);
    }
    if (!stored.isBlank()
        && probes.fallback(stored, codec).stream()
            .anyMatch(it -> isSame(it, value, codec.withoutIgnored()))) {
      throw failure(
          "returned what it also returns for damaged text. If that is the real value, let the converter throw instead of returning a default");
    }
    return value;
  }

  /**
   * Whether a value has the control characters that garbage shows in a charset such as ISO 8859-1,
   * which never produces U+FFFD. A single real value may have them too.
   */
  static <T> boolean looksGarbled(T value, FieldCodec<T> codec) {
    return text(value, codec).chars().anyMatch(each -> each >= 0x80 && each < 0xA0);
  }

  private static <T> String text(T value, FieldCodec<T> codec) {
    return value instanceof byte[]
        ? ""
        : new String(codec.dropping().writeFaithfully(value), UTF_8);
  }

  /** Returns the text to store for a value, which is proven to read back. */
  <T> String write(T value, FieldCodec<T> codec) {
    String stored = encrypted(value);
    boolean isEmpty =
        ObjectUtils.isEmpty(value) || (value instanceof String text && text.isBlank());
    if (background != null && isEmpty && readsAsNull(stored)) {
      return stored; // as the application did before, but a run must not change a value
    }
    if (!readsAs(stored, value, codec)) {
      throw failure("wrote a text that does not read back as the value");
    }
    return stored;
  }

  /** Returns the text by which a search finds a value; null if equal values have other texts. */
  public @Nullable String toSearch(Object value) {
    String text = encrypted(value);
    return text.equals(encrypted(value)) ? text : null;
  }

  private String encrypted(Object value) {
    String stored = required(call(it -> it.encrypt().apply(value))).toString();
    if (isUnchanged(value, stored)) {
      throw failure("returned the value without encrypting it. Check its key");
    }
    return stored;
  }

  /** Many converters pass on a blank text, which reveals nothing. */
  private static boolean isUnchanged(Object value, String stored) {
    return !stored.isBlank() && stored.equals(asText(value));
  }

  /** A converter that gives up may have removed its prefix, or may add a remark. */
  static boolean isEcho(Object value, String stored) {
    String result = asText(value);
    return isUnchanged(value, stored)
        || (Math.min(result.length(), stored.length()) >= SHORTEST_CIPHERTEXT
            && (stored.contains(result) || result.contains(stored)));
  }

  private static String asText(Object value) {
    if (value instanceof char[] characters) {
      return new String(characters);
    }
    return value instanceof byte[] bytes ? new String(bytes, UTF_8) : value.toString();
  }

  @SuppressWarnings("unchecked") // checked against the value's class
  static <T> boolean isSame(Object other, T value, FieldCodec<T> codec) {
    return Objects.deepEquals(other, value)
        || (codec.type().getRawClass().isInstance(other) && codec.isSame((T) other, value));
  }

  private @Nullable Object call(Function<Instance, @Nullable Object> method) {
    try {
      return background == null ? instances.callAlone(method) : instances.callShared(method);
    } catch (Exception | LinkageError ex) { // Kotlin and Lombok also throw checked exceptions
      throw failure("threw " + ex.getClass().getName());
    }
  }

  private Object required(@Nullable Object result) {
    if (result == null) {
      throw failure("returned null");
    }
    return result;
  }

  private Failure failure(String what) {
    return new Failure(name + " " + what, Sign.OTHER);
  }

  @Override
  public String toString() {
    return name;
  }
}
