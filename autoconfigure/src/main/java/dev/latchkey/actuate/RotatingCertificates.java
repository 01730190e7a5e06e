package dev.latchkey.actuate;

import java.util.Map;

/**
 * Shows the status of an application's TLS certificates, and renews them on request. The module
 * {@code latchkey-certificates} provides this bean if {@code latchkey.certificates} has an entry.
 *
 * @since 0.1
 */
public interface RotatingCertificates {

  /** The empty set of certificates, for an application that configures none. */
  RotatingCertificates NONE =
      new RotatingCertificates() {

        @Override
        public Map<String, CertificateDescriptor> status() {
          return Map.of();
        }

        @Override
        public void rotate(String name) {
          throw new IllegalArgumentException("There is no certificate named '%s'".formatted(name));
        }
      };

  /** Returns the state of each SSL bundle by its name, without a request to a server. */
  Map<String, CertificateDescriptor> status();

  /**
   * Reads the trusted issuers of a bundle, and renews its certificate now.
   *
   * @throws IllegalArgumentException if the name is unknown
   * @throws dev.latchkey.LatchkeyException if renewal fails; the current certificate stays in use
   */
  void rotate(String name);
}
