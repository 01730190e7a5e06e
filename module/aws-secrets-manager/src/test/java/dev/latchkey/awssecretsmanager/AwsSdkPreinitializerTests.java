package dev.latchkey.awssecretsmanager;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.preinitialize.BackgroundPreinitializer;
import org.springframework.core.io.support.SpringFactoriesLoader;

class AwsSdkPreinitializerTests {

  @Test
  void isRegisteredWithSpringBootAndStartsNoThread() throws Exception {
    List<BackgroundPreinitializer> ours =
        SpringFactoriesLoader.forDefaultResourceLocation()
            .load(BackgroundPreinitializer.class)
            .stream()
            .filter(each -> each.getClass().getName().startsWith("dev.latchkey."))
            .toList();
    assertThat(ours).hasSize(1);
    ThreadGroup group = new ThreadGroup("preinitializer");
    FutureTask<Integer> threads =
        new FutureTask<>(
            () -> {
              ours.get(0).preinitialize();
              return group.activeCount();
            });

    new Thread(group, threads).start();

    assertThat(threads.get()).isOne();
  }
}
