package dev.latchkey.proof.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.latchkey.proof.manual.recovery.Accounts;
import jakarta.persistence.EntityManagerFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContext;

/** Steady traffic for an instance in this JVM: customers register, and earlier ones are found. */
final class Visitors implements AutoCloseable {

  private final List<String> emails = new ArrayList<>();
  private final Random random = new Random(1);
  private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
  private final Future<?> traffic =
      thread.scheduleWithFixedDelay(this::visit, 0, 250, TimeUnit.MILLISECONDS);
  private @Nullable ApplicationContext instance;
  private boolean writesArePaused;

  /** Returns once the previous instance has answered its last request. */
  synchronized void sendTo(@Nullable ApplicationContext next) {
    instance = next;
    visit();
  }

  synchronized void pauseWrites(boolean paused) {
    writesArePaused = paused;
  }

  private synchronized void visit() {
    if (instance == null) {
      return;
    }
    if (!writesArePaused) {
      String email = "user%s@example.org".formatted(emails.size());
      instance.getBean(Accounts.class).register(email);
      emails.add(email);
    }
    assertFound(emails.get(random.nextInt(emails.size())));
  }

  private void assertFound(String email) {
    List<String> found =
        instance
            .getBean(EntityManagerFactory.class)
            .callInTransaction(
                it ->
                    it.createQuery(
                            "select c.email from Customer c where c.email = :email", String.class)
                        .setParameter("email", email)
                        .getResultList());
    assertThat(found).containsExactly(email);
  }

  /** No request has failed, and each address is found, decrypts, and is still unique. */
  synchronized void assertNothingIsLost() throws Exception {
    if (traffic.isDone()) {
      traffic.get();
    }
    assertThat(emails).isNotEmpty().allSatisfy(this::assertFound);
    assertThatThrownBy(() -> instance.getBean(Accounts.class).register(emails.get(0)))
        .hasStackTraceContaining("duplicate key");
  }

  @Override
  public void close() {
    sendTo(null);
    thread.shutdownNow();
  }
}
