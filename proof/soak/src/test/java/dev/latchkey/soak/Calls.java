package dev.latchkey.soak;

import dev.latchkey.soak.shop.Keyset;
import dev.latchkey.soak.shop.Request.Command;
import java.time.Duration;
import java.time.Instant;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ThreadLocalRandom;

/** What instances do with each other: they verify each other's tokens, and call with mutual TLS. */
final class Calls {

  /** Shorter than a retired key verifies, even if an instance was late to notice the rotation. */
  private static final Duration TOKEN_USE = Duration.ofSeconds(25);

  private final Fleet fleet;
  private final Judge judge;
  private final Deque<Token> tokens = new ConcurrentLinkedDeque<>();

  private record Token(Instance issuer, Keyset keyset, String subject, String text, Instant at) {}

  Calls(Fleet fleet, Judge judge) {
    this.fleet = fleet;
    this.judge = judge;
  }

  /** Performs one random operation. A token to verify is another's newest or oldest one. */
  void use(Instance instance, Jvm jvm) {
    ThreadLocalRandom random = ThreadLocalRandom.current();
    int choice = random.nextInt(100);
    if (choice < 15) {
      call(instance, jvm, any(fleet.all().stream().filter(it -> !it.equals(instance)).toList()));
    } else if (choice < 50) {
      sign(instance, jvm, any(Keyset.ofTokens()));
    } else {
      Instant oldest = Instant.now().minus(TOKEN_USE);
      tokens.removeIf(token -> token.at().isBefore(oldest));
      Iterator<Token> order = choice < 85 ? tokens.descendingIterator() : tokens.iterator();
      while (order.hasNext()) {
        Token token = order.next();
        if (!token.issuer().equals(instance)) {
          verify(instance, jvm, token);
          return;
        }
      }
    }
  }

  /** Once the load has ended: each instance calls all, and verifies each kind of token of all. */
  void useAll() {
    tokens.clear();
    for (Instance instance : fleet.all()) {
      Keyset.ofTokens().forEach(keyset -> sign(instance, instance.jvm(), keyset));
    }
    for (Instance instance : fleet.all()) {
      tokens.forEach(token -> verify(instance, instance.jvm(), token));
      fleet.all().forEach(peer -> call(instance, instance.jvm(), peer));
    }
  }

  private void sign(Instance instance, Jvm jvm, Keyset keyset) {
    String subject = UUID.randomUUID().toString();
    Outcome signed = Outcome.of(instance, jvm, Command.SIGN, keyset, subject);
    if (judge.accept(signed)) {
      tokens.add(new Token(instance, keyset, subject, signed.text(), signed.sentAt()));
    }
  }

  private void verify(Instance instance, Jvm jvm, Token token) {
    judge.expect(
        Outcome.of(instance, jvm, Command.VERIFY, token.keyset(), token.text()), token.subject());
  }

  private void call(Instance instance, Jvm jvm, Instance peer) {
    Jvm called = peer.jvm();
    if (called.isReady()) {
      judge.expect(
          Outcome.of(instance, jvm, Command.CALL, peer.port()).calling(called), "CN=localhost");
    }
  }

  private static <T> T any(List<T> choices) {
    return choices.get(ThreadLocalRandom.current().nextInt(choices.size()));
  }
}
