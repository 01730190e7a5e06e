package dev.latchkey.soak.shop;

import dev.latchkey.actuate.RotationEndpoint;
import dev.latchkey.certificates.CertificateEvent.CertificateRenewed;
import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.key.rotation.KeysetStatus.Freshness.State;
import dev.latchkey.key.rotation.RotationStatus;
import dev.latchkey.secret.SecretEvent.SecretRotated;
import dev.latchkey.test.internal.ShownProblems;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.springframework.context.ApplicationContext;
import org.springframework.context.event.EventListener;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Watches Latchkey through what it offers an operator: its status, endpoint and events. */
@Component
class Monitor {

  private final RotationStatus rotation;
  private final ShownProblems shown;
  private final JdbcClient jdbc;
  private final AtomicLong users = new AtomicLong();
  private final AtomicLong certificates = new AtomicLong();

  Monitor(
      RotationStatus rotation,
      RotationEndpoint endpoint,
      JdbcClient jdbc,
      ApplicationContext context) {
    this.rotation = rotation;
    this.shown = ShownProblems.in(context, () -> endpoint.rotation().attention());
    this.jdbc = jdbc;
  }

  @EventListener(SecretRotated.class)
  void userReplaced() {
    users.incrementAndGet();
  }

  @EventListener(CertificateRenewed.class)
  void certificateReplaced() {
    certificates.incrementAndGet();
  }

  boolean isStale(List<Keyset> keysets) {
    return keysets.stream()
        .map(keyset -> rotation.keyset(keyset.id()).orElseThrow())
        .anyMatch(keyset -> keyset.freshness().state() == State.STALE);
  }

  boolean needsAttention() {
    return !shown.attention().isEmpty();
  }

  Status status() {
    Collection<KeysetStatus> keysets = rotation.keysets().values();
    List<KeyState> keys =
        keysets.stream()
            .flatMap(keyset -> keyset.metadata().keys().stream())
            .map(KeyMetadata::state)
            .toList();
    return new Status(
        problems(keysets),
        keys.stream().filter(state -> state != KeyState.PENDING).count() - keysets.size(),
        keys.stream().filter(state -> state == KeyState.DISABLED).count(),
        users.get(),
        certificates.get());
  }

  private List<String> problems(Collection<KeysetStatus> keysets) {
    List<String> problems = new ArrayList<>(shown.attention());
    keysets.stream()
        .filter(keyset -> keyset.freshness().state() != State.PROVEN)
        .forEach(keyset -> problems.add(keyset.id() + " is " + keyset.freshness()));
    try {
      jdbc.sql("select count(*) from customer where id = 0").query(Long.class).single();
    } catch (DataAccessException ex) {
      problems.add(ex.toString());
    }
    return problems;
  }
}
