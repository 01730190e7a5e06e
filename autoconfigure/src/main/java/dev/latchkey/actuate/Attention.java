package dev.latchkey.actuate;

import dev.latchkey.internal.DurationText;
import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.key.rotation.KeysetStatus.Freshness;
import dev.latchkey.key.rotation.KeysetStatus.OpenDestruction;
import dev.latchkey.secret.SecretStatus;
import java.util.ArrayList;
import java.util.List;

/** Finds what requires the attention of a person, in texts that name the command that helps. */
final class Attention {

  private final List<String> texts = new ArrayList<>();

  List<String> texts() {
    return List.copyOf(texts);
  }

  void check(String name, KeysetStatus keyset) {
    String subject = "Keyset " + name;
    if (keyset.problem() != null) {
      add(subject, keyset.problem());
    }
    Freshness freshness = keyset.freshness();
    if (freshness.state() == Freshness.State.STALE) {
      add(
          subject,
          "no read was proven to be current for %s, so that newer keys may be missing. If other instances are current, restart this one."
              .formatted(DurationText.of(freshness.age())));
    }
    KeyMetadata active = keyset.metadata().active();
    if (active.compromised()) {
      add(
          subject,
          "key %s is compromised and still active%s. To replace it now, send {\"action\": \"rotate\", \"force\": true}."
              .formatted(
                  active.id(), keyset.next().at() == null ? "" : " until " + keyset.next().at()));
    }
    if (!keyset.closingCommands().isEmpty()) {
      add(
          subject,
          "a document from before the compromise could be restored. Run each command once it is the first one here: %s"
              .formatted(commands(keyset.closingCommands())));
    }
    keyset.dataProblems().forEach(text -> add(subject, text));
    keyset.openDestructions().forEach((key, open) -> check(subject, key, open));
  }

  private void check(String subject, long key, OpenDestruction open) {
    add(
        subject,
        "the destruction of key %s is waiting: %s. %s"
            .formatted(
                key,
                open.reason(),
                open.commands().isEmpty() ? open.fix() : "Run " + commands(open.commands())));
  }

  void check(String name, SecretStatus secret) {
    if (secret.problem() != null) {
      add("Secret " + name, secret.problem());
    } else if (secret.stale()) {
      add(
          "Secret " + name,
          "stale, and no longer served. To read it now, send {\"action\": \"rotate\"}.");
    }
  }

  void add(String text) {
    texts.add(text);
  }

  private void add(String subject, String text) {
    texts.add(text.startsWith(subject) ? text : subject + ": " + text);
  }

  private static String commands(List<String> commands) {
    return "`%s`".formatted(String.join("`, `", commands));
  }
}
