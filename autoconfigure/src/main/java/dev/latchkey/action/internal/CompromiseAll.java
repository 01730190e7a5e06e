package dev.latchkey.action.internal;

import dev.latchkey.actuate.internal.text.ActionAudit;
import dev.latchkey.actuate.internal.text.ActionRequest;
import dev.latchkey.actuate.internal.text.JarCommands;
import dev.latchkey.actuate.internal.text.Outcome;
import dev.latchkey.backup.internal.BackupProperties;
import dev.latchkey.backup.internal.ExposedSecrets;
import dev.latchkey.internal.problem.Text;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.key.rotation.RotationRefusedException;
import dev.latchkey.key.rotation.internal.KeysetOwner;
import dev.latchkey.store.Backend;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.springframework.context.ConfigurableApplicationContext;

/** Marks the keys of all owned keysets as compromised, and only then waits for any replacement. */
record CompromiseAll(Batch batch, ConfigurableApplicationContext context, Clock clock) {

  private record Marked(KeysetOwner keyset, List<Text> risks, Instant due) {}

  void perform() throws InterruptedException {
    requireNewMasterKey();
    List<Marked> marked = new ArrayList<>();
    for (KeysetOwner each : batch.keysets()) {
      batch.perform(
          each,
          null,
          done ->
              marked.add(
                  new Marked(
                      each,
                      done.risks(),
                      Objects.requireNonNullElse(each.status().next().at(), Instant.MAX))));
    }
    marked.sort(Comparator.comparing(Marked::due));
    for (Marked each : marked) {
      replace(each.keyset(), each.risks());
    }
    noteSecrets();
    if (!marked.isEmpty()) {
      batch.note(
          "A repetition of this command replaces the new keys too, and logs users out again.");
      noteNextStep();
    }
  }

  private void requireNewMasterKey() {
    Optional<String> advice =
        MasterKeyChange.beforeCompromise(batch.keysets(), context.getEnvironment());
    if (advice.isPresent()) {
      new ActionAudit(context).add(ActionRequest.of(batch.selected(), batch.request()), "refused");
      throw new RotationRefusedException(
          "No key was marked, because the old master key would wrap the new keys",
          advice.get(),
          null);
    }
  }

  private void replace(KeysetOwner keyset, List<Text> risks) throws InterruptedException {
    boolean hasTried =
        new ReplacementWatch(keyset, context.getBean(Backend.class).keysets(), clock)
            .attempt(batch.request().by());
    KeysetStatus now = keyset.status();
    batch.say(
        new Batch.Result(
            keyset.name(),
            null,
            Outcome.compromised(null, now, keyset.data().runs().state()),
            "All keys of these keysets are marked as compromised, and "
                + (now.metadata().active().compromised()
                    ? "the old key is still active"
                    : "a new key is active"),
            risks));
    if (hasTried ? now.metadata().active().compromised() : Action.keepsCompromisedKey(keyset)) {
      batch.skipUnreplaced(keyset);
    } else {
      batch.done();
    }
  }

  private void noteSecrets() {
    List<String> paths = ExposedSecrets.of(context);
    batch.note(
        (paths.isEmpty()
                ? "The application refers to no secret. "
                : "This action changes no secret. If the attacker could read these paths, change each secret at its issuer:\n"
                    + String.join("\n", paths).indent(2))
            + "A login may reach further paths. Do not change a pepper, which is part of stored hashes, unless the application can use both values.");
  }

  private void noteNextStep() {
    String first =
        "Wait until the new keys are active, and make older copies of the keysets useless, as shown above. Only then, in step 7, "
            + (batch.leftForLater().isEmpty()
                ? ""
                : "replace the active key of %s, and "
                    .formatted(String.join(", ", batch.leftForLater())));
    if (BackupProperties.recipient(context.getEnvironment()).isPresent()) {
      batch.next(
          6,
          first
              + "back up the new keys. If the private key of your backups is compromised, replace that key pair first.",
          JarCommands.in(context.getEnvironment()).backup());
    } else {
      batch.next(
          6,
          first + "back up the store. Then re-encrypt the data.",
          batch.command(KeyAction.REENCRYPT, "", null));
    }
  }
}
