package dev.latchkey.certificates.internal.issuing;

import dev.latchkey.LatchkeyException;
import dev.latchkey.certificates.internal.issuing.CertificateAuthority.Signed;
import dev.latchkey.key.internal.AccessesKeyMaterial;
import java.io.IOException;
import java.security.KeyPair;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.bouncycastle.asn1.DERUTF8String;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.x500.RDN;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.ExtensionsGenerator;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.pkcs.PKCS10CertificationRequestBuilder;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequestBuilder;

/** A new key, and the certificate signing request (RFC 2986) for it. */
@AccessesKeyMaterial
public final class SigningRequest {

  private final CertificateRequest request;
  private final KeyType type;
  private final KeyPair keys;

  /** Creates the key. */
  public SigningRequest(CertificateRequest request, KeyType type) {
    this.request = request;
    this.type = type;
    this.keys = type.generate();
  }

  public KeyType type() {
    return type;
  }

  /**
   * Has the request signed, and verifies the result.
   *
   * @param clock this instance's clock
   * @throws LatchkeyException if the authority refuses, or signs something else than was requested
   */
  public Identity submitTo(CertificateAuthority authority, Clock clock) {
    Signed signed = authority.sign(request, encoded());
    Identity identity = new Identity(keys.getPrivate(), type, signed, clock.instant());
    verify(identity, authority.describe(request));
    return identity;
  }

  private void verify(Identity identity, String signer) {
    X509Certificate certificate = identity.certificate();
    if (!Arrays.equals(certificate.getPublicKey().getEncoded(), keys.getPublic().getEncoded())) {
      throw new LatchkeyException(
          "Certificate %s: %s returned a certificate for another key"
              .formatted(request.name(), signer),
          "Check that no proxy or cache answers in place of the server.");
    }
    if (!identity.lifetime().isPositive()) {
      throw new LatchkeyException(
          "Certificate %s: %s returned a certificate that has expired"
              .formatted(request.name(), signer),
          "Check that its CA is valid, and that the role has no not_after in the past.");
    }
    if (!altNamesOf(certificate).containsAll(altNames())) {
      throw new LatchkeyException(
          "Certificate %s: %s left out some of the requested names"
              .formatted(request.name(), signer),
          "Allow all of alt-names, ip-addresses and uris in the role, or remove them below latchkey.certificates.%s."
              .formatted(request.name()));
    }
  }

  private static List<GeneralName> altNamesOf(X509Certificate certificate) {
    try {
      GeneralNames names =
          GeneralNames.fromExtensions(
              new X509CertificateHolder(certificate.getEncoded()).getExtensions(),
              Extension.subjectAlternativeName);
      return names == null ? List.of() : List.of(names.getNames());
    } catch (IOException | CertificateException ex) {
      throw new IllegalStateException("Cannot read the names of a certificate", ex);
    }
  }

  /**
   * Returns the encoded CSR. It contains the names too, since a role by default drops names that
   * are not in the CSR.
   */
  private byte[] encoded() {
    String commonName = request.names().commonName();
    X500Name subject =
        new X500Name(
            commonName == null
                ? new RDN[0]
                : new RDN[] {new RDN(BCStyle.CN, new DERUTF8String(commonName))});
    PKCS10CertificationRequestBuilder csr =
        new JcaPKCS10CertificationRequestBuilder(subject, keys.getPublic());
    List<GeneralName> names = altNames();
    try {
      if (!names.isEmpty()) {
        ExtensionsGenerator extensions = new ExtensionsGenerator();
        extensions.addExtension(
            Extension.subjectAlternativeName,
            false,
            new GeneralNames(names.toArray(GeneralName[]::new)));
        csr.addAttribute(PKCSObjectIdentifiers.pkcs_9_at_extensionRequest, extensions.generate());
      }
      return csr.build(new JdkSigner(type, keys.getPrivate())).getEncoded();
    } catch (IOException ex) {
      throw new IllegalStateException("Cannot create a certificate signing request", ex);
    }
  }

  private List<GeneralName> altNames() {
    List<GeneralName> names = new ArrayList<>();
    request.names().altNames().forEach(each -> names.add(hostOrMail(each)));
    request
        .names()
        .ipAddresses()
        .forEach(each -> names.add(new GeneralName(GeneralName.iPAddress, each)));
    request
        .names()
        .uris()
        .forEach(each -> names.add(new GeneralName(GeneralName.uniformResourceIdentifier, each)));
    return names;
  }

  static GeneralName hostOrMail(String name) {
    return new GeneralName(name.contains("@") ? GeneralName.rfc822Name : GeneralName.dNSName, name);
  }
}
