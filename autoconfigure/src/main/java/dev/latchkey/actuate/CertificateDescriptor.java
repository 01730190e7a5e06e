package dev.latchkey.actuate;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.google.gson.annotations.JsonAdapter;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The status of an SSL bundle whose certificate Latchkey renews. It never contains a private key.
 * If the bundle has only trusted issuers and no certificate of its own, the first six components
 * and {@code issuer} are null.
 *
 * <p>Only Latchkey creates this record and those in it. A later version can add components, so read
 * them by name, and use neither a constructor nor a record pattern.
 *
 * @param serial the certificate's serial number, in Vault's format
 * @param keyType the type of the key, such as {@code ec-256}
 * @param signedBy the path in Vault that signed the certificate, or the development CA
 * @param nextRenewal when the next renewal is due; a time in the past while renewals fail
 * @param trusts the subject and serial number of each trusted issuer
 * @param trustConfirmed when Latchkey last read the trusted issuers
 * @param problems the problems that require attention, each with its fix
 * @param issuer the subject and serial number of the CA that signed the certificate
 * @since 0.1
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonAdapter(GsonForm.class)
public record CertificateDescriptor(
    @Nullable String subject,
    @Nullable String serial,
    @Nullable String keyType,
    @Nullable String signedBy,
    @Nullable Instant expires,
    @Nullable Instant nextRenewal,
    List<String> trusts,
    Instant trustConfirmed,
    List<String> problems,
    @Nullable String issuer) {

  /**
   * Result of an action on a certificate.
   *
   * @param message what happened, in one sentence
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @JsonPropertyOrder({"message", "action", "certificate"})
  @JsonAdapter(GsonForm.class)
  public record Performed(
      String action, CertificateDescriptor certificate, @Nullable String message) {}

  /** Describes a bundle that has trusted issuers, but no certificate of its own. */
  public static CertificateDescriptor ofTrustOnly(
      List<String> trusts, Instant trustConfirmed, List<String> problems) {
    return new CertificateDescriptor(
        null, null, null, null, null, null, trusts, trustConfirmed, problems, null);
  }
}
