package dev.latchkey.soak.shop;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The keysets of the application. Each rotates automatically every ten seconds. */
public enum Keyset {
  EMAILS("AES256_GCM", false),
  IBANS("AES256_GCM", true),
  NOTES("XCHACHA20_POLY1305", false),
  PHONES("AES128_GCM", false),
  BALANCES("AES256_EAX", false),
  INDEX("HMAC_SHA256_PRF", true),
  ACCESS("JWT_ES256", true),
  INVITATIONS("JWT_ES256", false),
  SESSIONS("JWT_HS256", true),
  LINKS("JWT_HS512", false);

  private final String template;
  private final boolean endsKeys;

  /**
   * @param endsKeys whether retired keys are disabled, after their rows were re-encrypted
   */
  Keyset(String template, boolean endsKeys) {
    this.template = template;
    this.endsKeys = endsKeys;
  }

  public static List<Keyset> ofTokens() {
    return Stream.of(values()).filter(Keyset::signs).toList();
  }

  static List<Keyset> ofRows() {
    return Stream.of(values()).filter(keyset -> !keyset.signs()).toList();
  }

  private boolean signs() {
    return template.startsWith("JWT_");
  }

  String id() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Its configuration, as arguments of the application. */
  public Stream<String> arguments() {
    List<String> settings =
        new ArrayList<>(
            List.of("template=" + template, "rotation.period=10s", "rotation.propagation=10s"));
    if (endsKeys) {
      settings.add("rotation.decrypt-for=60s");
    }
    if (endsKeys && !signs()) {
      settings.add("reencrypt=after-rotation");
    }
    return settings.stream().map(setting -> "--latchkey.keysets.%s.%s".formatted(id(), setting));
  }
}
