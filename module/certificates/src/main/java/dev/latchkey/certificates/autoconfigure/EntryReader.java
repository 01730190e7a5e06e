package dev.latchkey.certificates.autoconfigure;

import dev.latchkey.LatchkeyException;
import dev.latchkey.certificates.internal.issuing.CertificateRequest;
import dev.latchkey.certificates.internal.issuing.CertificateRequest.Names;
import dev.latchkey.certificates.internal.renewal.CertificateDefinition;
import dev.latchkey.internal.DurationText;
import dev.latchkey.internal.Printable;
import dev.latchkey.property.internal.EffectiveProperty;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bouncycastle.util.IPAddress;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.ssl.SslOptions;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/** Validates the properties of one bundle. */
record EntryReader(String name, CertificateProperties.Entry entry, Environment environment) {

  private static final String DEFAULT_MOUNT = "pki";
  private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9]*(-[a-z0-9]+)*");
  private static final String SEGMENT = "\\w[\\w.-]*";
  private static final String ROLE = "\\w([\\w.-]*\\w)?";

  /** The upper bound of RFC 5280, appendix A.1. */
  private static final String COMMON_NAME = "\\P{C}{1,64}";

  CertificateDefinition read() {
    return definition(onlyTrusts() ? null : request(names()));
  }

  /**
   * Reads the definition with the bundle's name instead of the certificate's names, which may be
   * placeholders that only an instance resolves.
   */
  CertificateDefinition readWithoutNames() {
    return definition(
        onlyTrusts() ? null : request(new Names(name, List.of(), List.of(), List.of())));
  }

  private CertificateDefinition definition(@Nullable CertificateRequest request) {
    List<String> trusted =
        entry.trustMounts().stream().map(each -> mount("trust-mounts", each)).distinct().toList();
    Map<String, String> mounts = new LinkedHashMap<>();
    if (request != null) {
      mounts.put(request.mount(), property("mount"));
    }
    trusted.forEach(each -> mounts.putIfAbsent(each, property("trust-mounts")));
    return new CertificateDefinition(
        name,
        request,
        mounts,
        trusted.isEmpty() ? List.copyOf(mounts.keySet()) : trusted,
        SslOptions.of(entry.ciphers(), entry.enabledProtocols()));
  }

  /** Returns this reader if the name of its bundle is valid and unique. */
  EntryReader withNameAmong(Set<String> all) {
    if (!NAME.matcher(name).matches()) {
      throw new LatchkeyException(
          "'%s' is not a valid name for a certificate".formatted(Printable.name(name)),
          "Below latchkey.certificates, use lower-case words of letters and digits joined by single dashes, such as 'web'.");
    }
    for (String group : List.of("latchkey.keysets", "latchkey.secrets")) {
      if (EffectiveProperty.existsBelow(group + "." + name, environment)) {
        throw new LatchkeyException(
            "%s.%s has the same name as %s.%2$s"
                .formatted(CertificateProperties.GROUP, name, group),
            "Rename the certificate: the endpoint finds keysets, secrets and certificates by name.");
      }
    }
    if (name.contains("-") && all.contains(name.replace("-", ""))) {
      throw new LatchkeyException(
          "Two names below latchkey.certificates differ only by dashes: '%s' and '%s'"
              .formatted(name, name.replace("-", "")),
          "Use a name without dashes: an environment variable cannot set a property whose"
              + " name contains dashes.");
    }
    return this;
  }

  private boolean onlyTrusts() {
    return !entry.trustMounts().isEmpty()
        && !hasNames()
        && Stream.of(entry.role(), entry.ttl(), entry.mount(), entry.keyType())
            .allMatch(Objects::isNull);
  }

  private boolean hasNames() {
    return StringUtils.hasText(entry.commonName())
        || !entry.altNames().isEmpty()
        || !entry.ipAddresses().isEmpty()
        || !entry.uris().isEmpty();
  }

  private CertificateRequest request(Names names) {
    if (!hasNames()) {
      throw new LatchkeyException(
          "%s is not set".formatted(property("common-name")),
          "Set it to the name by which peers know this application, such as shop.example.org. For a bundle without a key, set trust-mounts only.");
    }
    Duration ttl = entry.ttl();
    if (ttl != null && ttl.toSeconds() < 1) {
      throw invalid(
          "ttl",
          DurationText.of(ttl),
          "at least 1s",
          "Write it with a unit, such as 24h, or remove it to use the TTL of the role.");
    }
    String role = entry.role();
    return new CertificateRequest(
        name,
        mount("mount", Objects.requireNonNullElse(entry.mount(), DEFAULT_MOUNT)),
        StringUtils.hasText(role)
            ? matching(
                "role", role, ROLE, "the name of a role", "Use letters, digits, '-', '_' and '.'.")
            : null,
        names,
        ttl,
        entry.keyType());
  }

  private Names names() {
    String commonName = entry.commonName();
    return new Names(
        StringUtils.hasText(commonName)
            ? matching(
                "common-name",
                commonName,
                COMMON_NAME,
                "at most 64 printable characters",
                "Shorten it. A longer host name belongs in alt-names.")
            : null,
        entry.altNames().stream().map(this::altName).distinct().toList(),
        entry.ipAddresses().stream().map(this::ipAddress).distinct().toList(),
        entry.uris().stream().map(this::uri).distinct().toList());
  }

  private String ipAddress(String text) {
    if (!IPAddress.isValid(text.strip())) {
      throw invalid(
          "ip-addresses",
          text,
          "an IP address",
          "Write an address such as 10.0.0.7 or ::1. Host names belong in %s."
              .formatted(property("alt-names")));
    }
    return text.strip();
  }

  private String mount(String last, String path) {
    return matching(
        last,
        path.strip().replaceAll("^/|/$", ""),
        "%1$s(/%1$s)*".formatted(SEGMENT),
        "the path of a mount",
        "Use segments of letters, digits, '-', '_' and '.', joined by '/', such as pki.");
  }

  private String altName(String name) {
    return matching(
        "alt-names",
        name,
        "(?![\\d.]+$)([\\w.+-]+@)?[\\w*-]+(\\.[\\w*-]+)*",
        "a DNS name or an email address",
        "Write international names in Punycode. Addresses belong in ip-addresses, and URIs in uris.");
  }

  private String uri(String text) {
    String uri = text.strip();
    try {
      if (new URI(uri).isAbsolute() && uri.matches("[\\p{Graph}&&[^,]]+")) {
        return uri;
      }
    } catch (URISyntaxException ex) {
      // reported below, like a relative one
    }
    throw invalid(
        "uris",
        text,
        "an absolute URI",
        "Write a URI such as spiffe://example.org/shop, and percent-encode other characters than ASCII, and commas.");
  }

  private String matching(String last, String text, String pattern, String expected, String fix) {
    if (!text.strip().matches(pattern)) {
      throw invalid(last, text, expected, fix);
    }
    return text.strip();
  }

  private LatchkeyException invalid(String last, String value, String expected, String fix) {
    return new LatchkeyException(
        EffectiveProperty.withOrigin(
            "Invalid %s '%s': expected %s"
                .formatted(property(last), Printable.name(value), expected),
            property(last),
            environment),
        fix);
  }

  private String property(String last) {
    return "%s.%s.%s".formatted(CertificateProperties.GROUP, name, last);
  }
}
