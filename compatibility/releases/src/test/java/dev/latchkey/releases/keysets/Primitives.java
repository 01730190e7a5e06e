package dev.latchkey.releases.keysets;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.crypto.tink.Aead;
import com.google.crypto.tink.DeterministicAead;
import com.google.crypto.tink.HybridDecrypt;
import com.google.crypto.tink.HybridEncrypt;
import com.google.crypto.tink.Mac;
import com.google.crypto.tink.PublicKeySign;
import com.google.crypto.tink.PublicKeyVerify;
import com.google.crypto.tink.jwt.JwtPublicKeySign;
import com.google.crypto.tink.jwt.JwtPublicKeyVerify;
import com.google.crypto.tink.jwt.JwtValidator;
import com.google.crypto.tink.jwt.RawJwt;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import org.springframework.beans.factory.annotation.Qualifier;

/** Protects a text with each kind of keyset, and checks the output. */
public record Primitives(
    @Qualifier("orders") Aead orders,
    @Qualifier("emails") DeterministicAead emails,
    @Qualifier("tags") Mac tags,
    @Qualifier("receipts") PublicKeySign signer,
    @Qualifier("receipts") PublicKeyVerify verifier,
    @Qualifier("inbox") HybridEncrypt sender,
    @Qualifier("inbox") HybridDecrypt recipient,
    @Qualifier("tokens") JwtPublicKeySign issuer,
    @Qualifier("tokens") JwtPublicKeyVerify audience) {

  public static final List<String> KEYSETS =
      List.of("orders", "emails", "tags", "receipts", "inbox", "tokens");

  /** Returns a line of {@code ciphertexts.txt}, without the expected result. */
  public String protect(String keyset, String text) throws GeneralSecurityException {
    byte[] plaintext = text.getBytes(UTF_8);
    byte[] data = "aad".getBytes(UTF_8);
    byte[] output =
        switch (keyset) {
          case "orders" -> orders.encrypt(plaintext, data);
          case "emails" -> emails.encryptDeterministically(plaintext, data);
          case "tags" -> tags.computeMac(plaintext);
          case "receipts" -> signer.sign(plaintext);
          case "inbox" -> sender.encrypt(plaintext, data);
          case "tokens" ->
              issuer
                  .signAndEncode(RawJwt.newBuilder().setSubject(text).withoutExpiration().build())
                  .getBytes(UTF_8);
          default -> throw new IllegalArgumentException(keyset);
        };
    return String.join(" ", keyset, text, Base64.getUrlEncoder().encodeToString(output));
  }

  /** Returns whether the output in a line {@code opens} or is {@code refused}. */
  public String check(String line) {
    String[] parts = line.split(" ", -1);
    byte[] plaintext = parts[1].getBytes(UTF_8);
    try {
      byte[] opened = open(parts[0], plaintext, Base64.getUrlDecoder().decode(parts[2]));
      return Arrays.equals(opened, plaintext) ? "opens" : "differs";
    } catch (GeneralSecurityException ex) {
      return "refused";
    }
  }

  private byte[] open(String keyset, byte[] plaintext, byte[] output)
      throws GeneralSecurityException {
    byte[] data = "aad".getBytes(UTF_8);
    return switch (keyset) {
      case "orders" -> orders.decrypt(output, data);
      case "emails" -> emails.decryptDeterministically(output, data);
      case "inbox" -> recipient.decrypt(output, data);
      case "tags" -> {
        tags.verifyMac(output, plaintext);
        yield plaintext;
      }
      case "receipts" -> {
        verifier.verify(output, plaintext);
        yield plaintext;
      }
      case "tokens" ->
          audience
              .verifyAndDecode(
                  new String(output, UTF_8),
                  JwtValidator.newBuilder().allowMissingExpiration().build())
              .getSubject()
              .getBytes(UTF_8);
      default -> throw new IllegalArgumentException(keyset);
    };
  }
}
