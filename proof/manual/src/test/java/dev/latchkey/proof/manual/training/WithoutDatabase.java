package dev.latchkey.proof.manual.training;

import dev.latchkey.autoconfigure.LookupAutoConfiguration;
import dev.latchkey.autoconfigure.RotatingKeyAutoConfiguration;
import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.autoconfigure.secret.RotatingSecretAutoConfiguration;
import dev.latchkey.autoconfigure.status.RotationStatusAutoConfiguration;
import dev.latchkey.certificates.autoconfigure.CertificateAutoConfiguration;
import dev.latchkey.client.SecretClientAutoConfiguration;
import dev.latchkey.jjwt.JjwtAutoConfiguration;
import dev.latchkey.security.KeysetSecurityAutoConfiguration;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.annotation.Configuration;

/** An application with keys, secrets and certificates. */
@Configuration(proxyBeanMethods = false)
@ImportAutoConfiguration({
  LookupAutoConfiguration.class,
  RotatingKeyAutoConfiguration.class,
  KeysetAutoConfiguration.class,
  RotatingSecretAutoConfiguration.class,
  RotationStatusAutoConfiguration.class,
  CertificateAutoConfiguration.class,
  SecretClientAutoConfiguration.class,
  KeysetSecurityAutoConfiguration.class,
  JjwtAutoConfiguration.class
})
public class WithoutDatabase {}
