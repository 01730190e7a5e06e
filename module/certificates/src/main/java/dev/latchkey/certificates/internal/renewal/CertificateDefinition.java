package dev.latchkey.certificates.internal.renewal;

import dev.latchkey.certificates.internal.issuing.CertificateRequest;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.ssl.SslOptions;

/**
 * One configured SSL bundle.
 *
 * @param request null for a bundle that only trusts
 * @param mounts the mounts that the bundle uses, each with the property that names it
 * @param trustMounts those of them whose issuers it trusts
 */
public record CertificateDefinition(
    String name,
    @Nullable CertificateRequest request,
    Map<String, String> mounts,
    List<String> trustMounts,
    SslOptions options) {}
