package dev.latchkey.vault.internal.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

import com.google.crypto.tink.Aead;
import dev.latchkey.annotation.RotatingKey;
import dev.latchkey.test.BaoServer;
import dev.latchkey.test.internal.ClientThreads;
import dev.latchkey.vault.VaultConnectionDetails;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.testcontainers.service.connection.ServiceConnection;
import org.springframework.context.annotation.Configuration;
import org.testcontainers.containers.GenericContainer;

/** An application with a real server behind a container that is not real. */
@SpringBootTest(
    classes = ServiceConnectionIntegrationTests.Application.class,
    webEnvironment = WebEnvironment.NONE,
    properties = {
      "spring.application.name=shop",
      "latchkey.vault.uri=https://vault.example.org:8200",
      "latchkey.vault.token-file=/run/secrets/vault-token",
      "latchkey.vault.require-external-credentials=true",
      "latchkey.store.vault.transit-mount=transit-of-container",
      "latchkey.keysets.orders.template=AES256_GCM",
      "app.password=${vault@secret/container?generate=32#password}"
    })
@SuppressWarnings("NullAway.Init")
class ServiceConnectionIntegrationTests {

  @ServiceConnection static final GenericContainer<?> CONTAINER = container(BaoServer.shared());

  @RotatingKey("orders")
  Aead orders;

  @Value("${app.password}")
  String password;

  @Test
  void usesTheServerOfTheContainer() throws Exception {
    byte[] card = orders.encrypt(new byte[] {7}, new byte[0]);

    assertThat(orders.decrypt(card, new byte[0])).containsExactly(7);
    assertThat(BaoServer.shared().get("secret/data/container").at("/data/data/password").asString())
        .isEqualTo(password);
  }

  @Test
  void enablesTransitAndLeavesNoThread(@Autowired VaultConnectionDetails details) {
    ClientThreads threads = ClientThreads.fromNowOn();

    ((DevServer) details).enableTransit("transit-without-thread");

    threads.awaitTheirEnd();
    assertThat(BaoServer.shared().get("sys/mounts").has("transit-without-thread/")).isTrue();
  }

  private static GenericContainer<?> container(BaoServer server) {
    GenericContainer<?> container = mock(GenericContainer.class);
    given(container.getDockerImageName()).willReturn("quay.io/openbao/openbao:2.7.2");
    given(container.getHost()).willReturn("127.0.0.1");
    given(container.getMappedPort(8200)).willReturn(server.uri().getPort());
    given(container.getEnvMap()).willReturn(Map.of("BAO_DEV_ROOT_TOKEN_ID", server.rootToken()));
    return container;
  }

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  static class Application {}
}
