package dev.latchkey.certificates.autoconfigure;

import dev.latchkey.certificates.internal.issuing.CertificateRequest;
import dev.latchkey.certificates.internal.issuing.PkiEngine;
import dev.latchkey.certificates.internal.renewal.CertificateDefinition;
import dev.latchkey.certificates.internal.renewal.MountIssuers;
import dev.latchkey.check.internal.ModuleChecks;
import dev.latchkey.store.Backend;
import dev.latchkey.vault.internal.client.PolicyLine;
import dev.latchkey.vault.internal.client.VaultEngine;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import org.springframework.core.env.Environment;

/**
 * The requirements of the configured certificates at the server: lines of the policy, mounts and
 * roles.
 */
final class CertificateNeeds implements VaultEngine, ModuleChecks {

  @Override
  public List<PolicyLine> rules(Environment environment) {
    return PolicyLine.merged(
        CertificateProperties.needsIn(environment).stream()
            .flatMap(each -> rules(each).stream())
            .toList());
  }

  private static List<PolicyLine> rules(CertificateDefinition definition) {
    CertificateRequest request = definition.request();
    return PolicyLine.merged(
        request == null ? List.of() : PkiEngine.rulesToSign(request),
        definition.mounts().keySet().stream().map(PkiEngine::ruleToTrust).toList());
  }

  @Override
  public List<Check> checks(Environment environment) {
    return CertificateProperties.needsIn(environment).stream()
        .<Check>map(CertificateCheck::new)
        .toList();
  }

  /** Signs nothing, so it does not show whether the role allows the names. */
  private record CertificateCheck(CertificateDefinition definition) implements Check {

    @Override
    public String subject() {
      return "certificate " + definition.name();
    }

    @Override
    public List<String> missingRules(Backend backend) {
      return Authorities.vault(backend).stream()
          .flatMap(vault -> vault.missing(rules(definition)).stream())
          .map(PolicyLine::toString)
          .toList();
    }

    @Override
    public String run(Backend backend) {
      return Authorities.vault(backend)
          .map(PkiEngine::new)
          .map(this::run)
          .orElse("from the development CA");
    }

    private String run(PkiEngine engine) {
      definition
          .mounts()
          .forEach(
              (mount, property) ->
                  MountIssuers.open(mount, property, engine, Duration.ZERO, Clock.systemUTC()));
      String trust = "trusts " + String.join(", ", definition.trustMounts());
      CertificateRequest request = definition.request();
      if (request == null) {
        return trust;
      }
      return request.keyType() == null
          ? "%s; %s signs %s keys (names and TTL are checked at startup)"
              .formatted(trust, engine.describe(request), engine.keyType(request))
          : "%s (role, key type, names and TTL are checked at startup)".formatted(trust);
    }
  }
}
