package dev.latchkey.imports.internal.format;

import dev.latchkey.LatchkeyException;
import dev.latchkey.key.internal.AccessesKeyMaterial;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.KeyStore;
import java.security.UnrecoverableKeyException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import javax.crypto.BadPaddingException;
import org.springframework.core.NestedExceptionUtils;

/** Reads a private key in DER, or a key store in PKCS#12, JKS or JCEKS. */
@AccessesKeyMaterial
final class BinaryKeys {

  // The beginnings of the formats, in hexadecimal.
  private static final String SEQUENCE = "30(?:[0-7].|80|81..|82....|83......)";
  private static final String JCEKS = "cececece";
  private static final Pattern KEY_STORE =
      Pattern.compile("feedfeed|" + JCEKS + "|" + SEQUENCE + "020103");
  private static final Pattern PRIVATE_KEY = Pattern.compile(SEQUENCE + "02010[01]");

  /** An algorithm of PKCS#5 or PKCS#12 comes first. */
  private static final Pattern ENCRYPTED_KEY =
      Pattern.compile(SEQUENCE + SEQUENCE + "06..2a864886f70d010[5c]");

  /** A tool that reads a binary file as UTF-8 replaces bytes with U+FFFD. */
  private static final Pattern COPIED_AS_TEXT = Pattern.compile("(?:30|efbfbd)efbfbd");

  private final KeySource source;
  private final DerKeys der;

  BinaryKeys(KeySource source) {
    this.source = source;
    this.der = new DerKeys(source);
  }

  static boolean isKeyFile(byte[] content) {
    return start(content).startsWith("30")
        || begins(content, KEY_STORE)
        || begins(content, COPIED_AS_TEXT);
  }

  Key read(byte[] content) {
    if (begins(content, KEY_STORE)) {
      return fromKeyStore(content);
    }
    if (begins(content, PRIVATE_KEY)) {
      return DerKeys.parse(content).orElseThrow(() -> der.unreadable(content));
    }
    if (begins(content, ENCRYPTED_KEY)) {
      return der.decrypt(content);
    }
    if (begins(content, COPIED_AS_TEXT)) {
      throw source.refuse(
          "is a binary file that was copied as text",
          "Copy it again, as a binary file: the filtering of Maven's resources changes it.");
    }
    throw DerKeys.isComplete(content) ? der.notPrivate() : der.damaged();
  }

  private Key fromKeyStore(byte[] content) {
    char[] password = Objects.requireNonNullElse(source.options().password(), "").toCharArray();
    KeyStore store = open(content, password);
    try {
      List<String> aliases = new ArrayList<>();
      for (String alias : Collections.list(store.aliases())) {
        if (store.isKeyEntry(alias)) {
          aliases.add(alias);
        }
      }
      String named = source.options().alias(); // a key store ignores its case
      return store.getKey(
          named != null && store.isKeyEntry(named) ? named : source.choose(aliases), password);
    } catch (GeneralSecurityException ex) {
      if (password.length == 0) {
        throw der.wrongPassword();
      }
      // In PKCS#12, a wrong password shows as bad padding.
      if (start(content).startsWith("30") && !(ex.getCause() instanceof BadPaddingException)) {
        throw unreadableStore(ex);
      }
      throw source.refuse(
          "is a key store that opens, but its key does not open with the same password",
          "Copy the key into a store with one password, and import NEW: keytool -importkeystore -srckeystore OLD -destkeystore NEW -srcalias ALIAS -destkeypass PASSWORD");
    }
  }

  private KeyStore open(byte[] content, char[] password) {
    try {
      // PKCS12 also reads JKS.
      KeyStore store = KeyStore.getInstance(start(content).startsWith(JCEKS) ? "JCEKS" : "PKCS12");
      store.load(new ByteArrayInputStream(content), password);
      return store;
    } catch (IOException | GeneralSecurityException | RuntimeException ex) {
      throw ex.getCause() instanceof UnrecoverableKeyException && !rejectsCharacters(ex)
          ? der.wrongPassword()
          : unreadableStore(ex);
    }
  }

  private LatchkeyException unreadableStore(Exception failure) {
    String extract =
        "extract the private key, and import NEW: openssl pkcs12 -nocerts -aes256 -in OLD -out NEW";
    return rejectsCharacters(failure)
        ? source.refuse(
            "cannot be opened: this Java runtime accepts only printable ASCII in import-password",
            "Remove any line break from the password. Otherwise, " + extract)
        : source.refuse(
            "is a key store that is damaged, or uses a cipher that this Java runtime lacks",
            "Copy it again, as a binary file. If it is intact, " + extract);
  }

  private static boolean rejectsCharacters(Exception failure) {
    return String.valueOf(NestedExceptionUtils.getMostSpecificCause(failure).getMessage())
        .contains("not ASCII");
  }

  private static boolean begins(byte[] content, Pattern format) {
    return format.matcher(start(content)).lookingAt();
  }

  private static String start(byte[] content) {
    return HexFormat.of().formatHex(content, 0, Math.min(content.length, 24));
  }
}
