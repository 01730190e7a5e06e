package dev.latchkey.key.rotation.internal.data;

import dev.latchkey.key.KeysetMetadata;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.key.document.internal.ReferenceNames.Kind;
import dev.latchkey.key.rotation.KeysetStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** The data of a keyset as its stored names describe it. Nothing is counted. */
public final class NamedData implements CountedData {

  private final KeysetMetadata keys;
  private final Map<String, Kind> names;
  private final Function<Duration, Optional<Instant>> olderOutputs;
  private DataReencryption runs = DataReencryption.NONE;

  public NamedData(
      KeysetMetadata keys,
      Map<String, Kind> names,
      Function<Duration, Optional<Instant>> olderOutputs) {
    this.keys = keys;
    this.names = names;
    this.olderOutputs = olderOutputs;
  }

  /** Reads the last run, if an instance has registered data to re-encrypt. */
  public void readRun(Function<DataReencryption.Keyset, DataReencryption> lastRun) {
    if (status().stream().anyMatch(KeysetStatus.Data::reencryptable)) {
      runs = lastRun.apply(this);
    }
  }

  @Override
  public List<KeysetStatus.Data> status() {
    return names.entrySet().stream()
        .map(it -> new KeysetStatus.Data(it.getKey(), it.getValue() != Kind.COUNTED, false, false))
        .toList();
  }

  @Override
  public Map<Long, KeysetStatus.References> lastCounts() {
    return Map.of();
  }

  @Override
  public DataReencryption runs() {
    return runs;
  }

  @Override
  public KeysetMetadata metadata() {
    return keys;
  }

  @Override
  public boolean mayUseCompromisedKey() {
    return CompromisedKeys.mayBeUsedBy(this);
  }

  @Override
  public Optional<Instant> olderOutputsUntil(Duration atLeast) {
    return olderOutputs.apply(atLeast);
  }

  @Override
  public boolean isStoredIn(KeysetStore store) {
    return true;
  }

  @Override
  public Set<String> ownData() {
    return Set.of();
  }

  @Override
  public Set<String> missingData() {
    return names.keySet();
  }

  @Override
  public void readData() {}

  @Override
  public void reencrypted() {}
}
