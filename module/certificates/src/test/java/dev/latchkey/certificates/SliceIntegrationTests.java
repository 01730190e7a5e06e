package dev.latchkey.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.test.autoconfigure.json.JsonTest;
import org.springframework.context.annotation.Configuration;

/** Nothing listens at the address of Vault. */
@JsonTest(
    properties = {
      "latchkey.vault.uri=http://127.0.0.1:1",
      "latchkey.certificates.web.role=shop",
      "latchkey.certificates.web.common-name=localhost"
    })
@ImportAutoConfiguration(SslAutoConfiguration.class)
class SliceIntegrationTests {

  @Test
  void sliceHasItsBundlesWithoutVault(@Autowired SslBundles bundles) throws Exception {
    assertThat(bundles.getBundle("web").getStores().getKeyStore().size()).isOne();
  }

  @Configuration(proxyBeanMethods = false)
  static class Empty {}
}
