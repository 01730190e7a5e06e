package dev.latchkey.key.rotation.internal;

import com.google.crypto.tink.Parameters;
import dev.latchkey.LatchkeyException;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.Remedy;
import dev.latchkey.internal.problem.Text;
import dev.latchkey.key.document.KekVersion;
import dev.latchkey.key.document.internal.KeysetLoader;
import dev.latchkey.key.internal.KeysetSnapshot;
import dev.latchkey.key.internal.TinkKeys;
import dev.latchkey.key.live.internal.KeysetRegistry;
import dev.latchkey.key.live.internal.UsageCounters;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.key.rotation.KeysetStatus.NextStep;
import dev.latchkey.key.rotation.KeysetStatus.Wrapping;
import dev.latchkey.key.rotation.RotationEvent;
import dev.latchkey.key.rotation.RotationRefusedException;
import dev.latchkey.key.rotation.internal.FollowedKeyset.Frozen;
import dev.latchkey.key.rotation.internal.remote.RemoteKeys;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Follows a keyset that another application owns, or its public half. It cannot write. */
public final class KeysetReader implements Rotator {

  private final KeysetDefinition definition;
  private final RotationEvents events;
  private final FollowedKeyset keyset;
  private final KeysetRegistry registry;
  private final UsageCounters counters;

  /**
   * @param clock this instance's clock: only shows how old a response of the store is
   * @param listener called with each event, on the thread on which it happens
   */
  public KeysetReader(
      KeysetDefinition definition,
      KeysetLoader loader,
      KeysetRegistry registry,
      Clock clock,
      Consumer<? super RotationEvent> listener) {
    this.definition = definition;
    this.events = new RotationEvents(definition.id(), listener);
    this.keyset = new FollowedKeyset(definition, loader, registry, clock, events, storeTime -> {});
    this.registry = registry;
    this.counters = registry.usage(definition.id().name());
  }

  @Override
  public KeysetDefinition definition() {
    return definition;
  }

  @Override
  public synchronized boolean openExisting() {
    Parameters ignored =
        TinkKeys.parameters(definition.template()); // fails before anything is read
    if (!keyset.open()) {
      throw new LatchkeyException(
          "Keyset %s of %s does not exist at %s".formatted(name(), owner(), keyset.location()),
          "Only its owner creates it: check the owner and the name of the keyset, or start %s first."
              .formatted(owner()));
    }
    reportErasedKeys();
    return true;
  }

  @Override
  public void refresh() {
    refreshKeys();
  }

  @Override
  public synchronized void refreshKeys() {
    keyset.refresh(chores -> chores.run(this::reportErasedKeys));
  }

  private void reportErasedKeys() {
    events.erased(keyset.metadata(), List.of());
  }

  @Override
  public boolean confirmKeys() {
    refreshKeys();
    return keyset.isConfirmed();
  }

  @Override
  public boolean isIdleFor(Duration time) {
    return keyset.isIdleFor(time);
  }

  @Override
  public Result perform(RequestedAction request) {
    if (request.action() == KeyAction.PAUSE) {
      throw new RotationRefusedException(
          "Keyset %s: this application does not own it".formatted(name()),
          "Pause its run in %s, its owner.".formatted(owner()),
          null);
    }
    throw new RotationRefusedException(
        "Keyset %s belongs to %s: this application only reads it".formatted(name(), owner()),
        "Request '%s' at the rotation endpoint of %s.".formatted(request.action().text(), owner()),
        null);
  }

  @Override
  public KeysetStatus status() {
    KeysetSnapshot held = keyset.inUse();
    Frozen frozen = keyset.frozen();
    KekVersion wrappedBy = keyset.wrappedBy();
    return new KeysetStatus(
        definition.id(),
        definition.access(),
        definition.template(),
        definition.policy(),
        false,
        held.generation(),
        held.metadata(),
        new NextStep(NextStep.Action.NONE, /* key= */ null, /* at= */ null, /* blockedBy= */ null),
        keyset.freshness(),
        frozen != null,
        KeysetProblems.text(keyProblems(frozen, held)),
        events.counts(),
        counters.usage(),
        OptionalLong.empty(),
        Map.of(),
        List.of(),
        wrappedBy == null ? null : new Wrapping(wrappedBy, null),
        null,
        dataProblems().stream().map(Problem::asText).toList(),
        List.of(),
        Map.of(),
        /* signing= */ null);
  }

  @Override
  public List<Problem> problems() {
    return KeysetProblems.of(
        status(), keyProblems(keyset.frozen(), keyset.inUse()), dataProblems());
  }

  private List<Problem> keyProblems(@Nullable Frozen frozen, KeysetSnapshot held) {
    List<Problem> problems = new ArrayList<>();
    LatchkeyException failure = events.problem();
    if (frozen != null) {
      problems.add(KeysetProblems.FROZEN.failure(frozen.failure()));
    } else if (failure != null) {
      problems.add(KeysetProblems.REFRESH_FAILED.failureOfStore(failure));
    }
    LatchkeyException signing = registry.signer(name()).failure();
    if (signing != null && held.remoteKeys().containsKey(held.metadata().active().id())) {
      problems.add(RemoteKeys.SIGNING_FAILED.failure(signing));
    }
    return problems;
  }

  private List<Problem> dataProblems() {
    return registry.rejections(name()).values().stream()
        .map(
            each ->
                each.with(
                    Remedy.act(
                        Text.of(
                            "Ask the operators of %s, its owner, to make the key usable again.",
                            owner()))))
        .toList();
  }

  private String owner() {
    return definition.id().owner();
  }
}
