package dev.latchkey.sealed.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.key.internal.AccessesKeyMaterial;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The master keys that a process was given. All of them open, and the first wraps new keysets. */
@AccessesKeyMaterial
public final class MasterKeys {

  public static final MasterKeys NONE = of();

  private static final Pattern COMMENT = Pattern.compile("(?m)(^|\\h)#.*");

  /**
   * Docker's env files and Windows' {@code echo} keep quotes, and joined files keep their marks.
   */
  private static final Pattern WORD = Pattern.compile("[^\\h\\v,\"'\\uFEFF]+");

  /** Where two files were joined, and the first had no line break at its end. */
  private static final Pattern JOINT = Pattern.compile("(?i)(?<=[0-9a-f]{64})(?=lkm1_)");

  private static final Pattern CLAIMED_ID = Pattern.compile("lkm1_([0-9a-f]{8})_");

  private final List<MasterKey> keys;

  private final String origin;

  private MasterKeys(List<MasterKey> keys, String origin) {
    this.keys = List.copyOf(keys);
    this.origin = origin;
  }

  public static MasterKeys of(MasterKey... keys) {
    return new MasterKeys(List.of(keys), "this process");
  }

  /**
   * Parses keys that are separated by commas or whitespace.
   *
   * @param origin names the file or the variable in messages
   * @throws LatchkeyException if there is no key, or if any key is mistyped
   */
  public static MasterKeys parse(String text, String origin) {
    List<MasterKey> keys = new ArrayList<>();
    String separated = JOINT.matcher(text).replaceAll(" ");
    Matcher words = WORD.matcher(COMMENT.matcher(separated).replaceAll(""));
    while (words.find()) {
      String word = words.group();
      keys.add(MasterKey.parse(word).orElseThrow(() -> mistyped(word, keys.size() + 1, origin)));
    }
    if (keys.isEmpty()) {
      throw new LatchkeyException(
          "There is no master key in " + origin, "Copy the key there from where you saved it.");
    }
    return new MasterKeys(keys, origin);
  }

  private static LatchkeyException mistyped(String word, int position, String origin) {
    Matcher id = CLAIMED_ID.matcher(word);
    return new LatchkeyException(
        "Entry %s in %s is %s"
            .formatted(
                position,
                origin,
                id.lookingAt()
                    ? "a mistyped or incomplete master key with the ID " + id.group(1)
                    : "not a master key"),
        "Copy the key again from where you saved it. It begins with lkm1_ and has 78 characters on one line, without a name before it and without Base64.");
  }

  /** Reads the keys. If that fails, the message also says which key {@code subject} needs. */
  static MasterKeys readFor(String subject, String id, Supplier<MasterKeys> keys) {
    try {
      return keys.get();
    } catch (LatchkeyException ex) {
      throw new LatchkeyException(
          "%s needs master key %s. %s".formatted(subject, id, ex.getMessage()), ex.action(), ex);
    }
  }

  public boolean isEmpty() {
    return keys.isEmpty();
  }

  public List<String> ids() {
    return keys.stream().map(MasterKey::id).toList();
  }

  public Optional<MasterKey> first() {
    return keys.stream().findFirst();
  }

  Optional<MasterKey> find(Predicate<MasterKey> wanted) {
    return keys.stream().filter(wanted).findFirst();
  }

  /** The error for a key that is not among these. */
  LatchkeyException lack(String subject, String id) {
    String need = "%s needs master key %s".formatted(subject, id);
    return isEmpty()
        ? notSet(need)
        : new LatchkeyException(
            "%s, but %s has only %s".formatted(need, origin, String.join(", ", ids())),
            "Add the key that begins with lkm1_%s there, after a comma, and restart. If it belongs to another environment, check the active profiles."
                .formatted(id));
  }

  static LatchkeyException notSet(String need) {
    return new LatchkeyException(
        need + ", but no master key is set",
        "Set latchkey.master-key-file to the file with this environment's key, or put the key into the environment variable LATCHKEY_MASTER_KEY. Tests need no key with latchkey.store.type=memory.");
  }

  @Override
  public String toString() {
    return "MasterKeys" + ids();
  }
}
