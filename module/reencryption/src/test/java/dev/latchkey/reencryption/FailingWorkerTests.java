package dev.latchkey.reencryption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import dev.latchkey.annotation.RotatingKey;
import dev.latchkey.autoconfigure.RotatingKeyAutoConfiguration;
import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.key.live.Reencryptor;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.RotationRefusedException;
import dev.latchkey.key.rotation.internal.KeysetOwner;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.test.internal.RotatingKeyset;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;

/** The application's code can throw anything: Kotlin declares no checked exceptions. */
@ExtendWith(OutputCaptureExtension.class)
class FailingWorkerTests {

  private final RotatingKeyset keyset = new RotatingKeyset("AES256_GCM");
  private final Shelf first = new Shelf();
  private final Shelf second = new Shelf();

  static List<Throwable> failures() {
    return List.of(
        new IllegalStateException("canary"),
        new IOException("canary"),
        new InterruptedException("canary"),
        new NotImplemented());
  }

  @ParameterizedTest
  @MethodSource("failures")
  void recordsTheTypeOfAnyFailureWithoutItsMessage(Throwable failure, CapturedOutput output)
      throws Exception {
    ReencryptionWork work = work(new Failing(failure));

    work.run();

    assertThat(work.hasEnded()).isTrue();
    assertThat(work.progress().problem()).isEqualTo(failure.getClass().getName());
    assertThat(second.read).as("the next table").hasSize(failure instanceof Error ? 0 : 1);
    assertThat(output).contains("is interrupted").doesNotContain("canary");
  }

  @Test
  void recordsAFailureBeforeTheFirstRow() throws Exception {
    ReencryptionWork work = work(first.ciphertexts("first"));

    work.run(() -> raise(new IOException("canary")));

    assertThat(work.hasEnded()).isTrue();
    assertThat(work.progress().problem()).isEqualTo("java.io.IOException");
  }

  @Test
  void recordsAnInterruptionWhenTheApplicationInterruptsTheThread() throws Exception {
    first.beforeWrite = () -> Thread.currentThread().interrupt();
    ReencryptionWork work = work(first.ciphertexts("first"));

    Thread worker = new Thread(work);
    worker.start();
    worker.join();

    assertThat(work.progress().problem()).endsWith("CancellationException");
  }

  @Test
  void reportsACheckedExceptionOfARunAndOfACount(CapturedOutput output) {
    new ApplicationContextRunner()
        .withConfiguration(
            AutoConfigurations.of(
                KeysetAutoConfiguration.class,
                RotatingKeyAutoConfiguration.class,
                ReencryptionAutoConfiguration.class))
        .withPropertyValues(
            "latchkey.store.type=memory", "latchkey.keysets.orders.template=AES256_GCM")
        .withUserConfiguration(Files.class)
        .run(
            context -> {
              KeysetOwner orders =
                  context.getBean(RotationService.class).owned("orders").orElseThrow();
              long old = orders.status().metadata().active().id();
              orders.perform(KeyAction.ROTATE, null, false, "alice");

              orders.perform(KeyAction.COUNT, null, false, "alice");
              assertThatExceptionOfType(RotationRefusedException.class)
                  .isThrownBy(() -> orders.perform(KeyAction.SCHEDULE_DESTROY, old, false, "alice"))
                  .withMessageContainingAll("cannot be counted", "java.io.IOException");
              orders.perform(KeyAction.REENCRYPT, null, false, "alice");

              await()
                  .untilAsserted(
                      () ->
                          assertThat(orders.problems())
                              .map(Problem::text)
                              .anyMatch(it -> it.contains("is interrupted: java.io.IOException")));
            });
    assertThat(output).doesNotContain("canary");
  }

  private ReencryptionWork work(Ciphertexts<Integer> earlier) throws Exception {
    for (Shelf each : List.of(first, second)) {
      each.contents.put(1, keyset.aead().encrypt(new byte[1], new byte[0]));
    }
    keyset.rotate();
    return new ReencryptionWork(
        List.of(
            Reencryption.of(keyset.reencryptor(), earlier),
            Reencryption.of(keyset.reencryptor(), second.ciphertexts("second"))),
        JobProgress.NONE);
  }

  @SuppressWarnings("unchecked")
  private static <T extends Throwable> RuntimeException raise(Throwable failure) throws T {
    throw (T) failure;
  }

  private record Failing(Throwable failure) implements Ciphertexts<Integer> {

    @Override
    public String what() {
      return "files";
    }

    @Override
    public Iterator<Ciphertext<Integer>> after(@Nullable Integer position, int batch) {
      throw raise(failure);
    }

    @Override
    public OptionalLong count() {
      throw raise(failure);
    }

    @Override
    public int replace(List<Replacement<Integer>> replacements) {
      throw raise(failure);
    }
  }

  static class Files {

    @Bean
    Reencryption<Integer> files(@RotatingKey("orders") Reencryptor orders) {
      return Reencryption.of(orders, new Failing(new IOException("canary")));
    }
  }

  /** What Kotlin throws for a function without a body. */
  @SuppressWarnings("serial")
  private static final class NotImplemented extends Error {
    NotImplemented() {
      super("canary");
    }
  }
}
