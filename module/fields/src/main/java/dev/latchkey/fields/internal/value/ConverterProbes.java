package dev.latchkey.fields.internal.value;

import dev.latchkey.fields.internal.codec.FieldCodec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/** Learns how a converter behaves, by giving it test values and damaged texts. */
final class ConverterProbes {

  /** Places before the end of a text, and before any padding, at which a probe damages it. */
  private static final List<Integer> DAMAGED = List.of(6, 8, 10);

  private final FormerCipher converter;
  private final ConverterInstances instances;

  /** What the converter returns instead of failing. It has at most one element; null if unknown. */
  private volatile @Nullable List<Object> fallback;

  private volatile @Nullable OutputShape shape;

  ConverterProbes(FormerCipher converter, ConverterInstances instances) {
    this.converter = converter;
    this.instances = instances;
  }

  /**
   * Finds out once whether the converter hides its failures behind a default such as "" or "***".
   * Different damages to a ciphertext then give the same result, whose class may lack {@code
   * equals}.
   */
  <T> List<Object> fallback(String stored, FieldCodec<T> codec) {
    List<Object> known = fallback;
    if (known != null || stored.length() < Collections.max(DAMAGED)) {
      return Objects.requireNonNullElse(known, List.of());
    }
    Optional<T> before = attempt(stored, codec);
    List<T> results = new ArrayList<>();
    damaged(stored).forEach(each -> attempt(each, codec).ifPresent(results::add));
    before.ifPresent(value -> recover(stored, value, codec));
    FieldCodec<T> visible = codec.withoutIgnored(); // a default may have a time or a random ID
    before.ifPresent(value -> results.removeIf(it -> differsOnlyInIgnored(it, value, codec)));
    known =
        results.stream()
            .filter(
                one ->
                    results.stream().filter(it -> FormerCipher.isSame(it, one, visible)).count()
                        > 1)
            .limit(1)
            .map(Object.class::cast)
            .toList();
    fallback = known;
    return known;
  }

  private static <T> boolean differsOnlyInIgnored(T one, T other, FieldCodec<T> codec) {
    return FormerCipher.isSame(one, other, codec.withoutIgnored())
        && !FormerCipher.isSame(one, other, codec);
  }

  /** Returns copies of a text, each with one wrong character. */
  static List<String> damaged(String stored) {
    List<String> copies = new ArrayList<>();
    for (int distance : DAMAGED) {
      char[] text = stored.toCharArray();
      int place = Math.max(0, text.length - distance);
      text[place] = text[place] == '0' ? '1' : '0'; // valid in Base64 and in hexadecimal
      copies.add(new String(text));
    }
    return copies;
  }

  /**
   * A CBC cipher that is initialized only once keeps a wrong state after a damaged text. Reading a
   * text of several blocks resets it, even in a static field. Other types need a new instance.
   */
  private <T> void recover(String stored, T value, FieldCodec<T> codec) {
    if (attempt(stored, codec).filter(it -> FormerCipher.isSame(it, value, codec)).isEmpty()) {
      var _ = output(OutputShape.testValues().get(0), codec);
      instances.discardIdle();
    }
  }

  private <T> Optional<T> attempt(String stored, FieldCodec<T> codec) {
    try {
      return Optional.of(converter.read(stored, codec));
    } catch (FormerCipher.Failure ex) {
      return Optional.empty();
    }
  }

  /**
   * Whether small changes at the end of a readable text give various values, as with AES-CTR.
   * Neither padding nor a tag then reveals a wrong key.
   */
  <T> boolean decryptsAnything(String stored, FieldCodec<T> codec) {
    Optional<T> before = attempt(stored, codec);
    Set<String> values = new HashSet<>();
    int end = StringUtils.trimTrailingCharacter(stored.stripTrailing(), '=').length();
    for (int place = Math.max(0, end - 5); place < end; place++) {
      for (int step : List.of(-2, -1, 1, 2)) {
        char[] text = stored.toCharArray();
        text[place] = (char) (text[place] + step);
        String damaged = new String(text);
        attempt(damaged, codec)
            .filter(value -> !FormerCipher.isEcho(value, damaged))
            .ifPresent(value -> values.add(Arrays.toString(codec.withoutIgnored().write(value))));
      }
    }
    before.ifPresent(value -> recover(stored, value, codec));
    return values.size() > 3; // the value itself, a default, and valid padding by chance
  }

  /** Whether the converter cannot have written a text. False if it encrypts no test value. */
  boolean isForeign(String stored, FieldCodec<?> codec) {
    OutputShape known = shape;
    if (known == null && encrypts(stored, codec)) {
      List<String> outputs =
          OutputShape.testValues().stream().flatMap(it -> output(it, codec).stream()).toList();
      outputs = outputs.isEmpty() ? output(stored, codec).stream().toList() : outputs;
      known = outputs.isEmpty() ? null : new OutputShape(outputs);
      shape = known;
    }
    return known != null && !known.fits(stored);
  }

  /**
   * Whether the converter encrypts a test value, and reads it back.
   *
   * @param stored provides the test value for a type such as a date, which no other text is
   */
  boolean encrypts(String stored, FieldCodec<?> codec) {
    return output("latchkey", codec).isPresent()
        || (!isText(codec) && output(stored, codec).isPresent());
  }

  /** A converter that passes plaintext on also turns a test text into a value of its type. */
  @SuppressWarnings("unchecked") // checked against the codec's type
  private <T> Optional<String> output(String text, FieldCodec<T> codec) {
    try {
      Optional<T> value =
          isText(codec)
              ? Optional.of((T) text)
              : attempt(text, codec).filter(it -> FormerCipher.isEcho(it, text));
      return value.map(it -> converter.write(it, codec)).filter(it -> !it.isBlank());
    } catch (FormerCipher.Failure ex) {
      return Optional.empty();
    }
  }

  private static boolean isText(FieldCodec<?> codec) {
    return codec.type().hasRawClass(String.class);
  }
}
