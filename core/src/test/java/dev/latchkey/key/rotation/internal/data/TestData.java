package dev.latchkey.key.rotation.internal.data;

import static dev.latchkey.key.KeyState.ACTIVE;
import static dev.latchkey.key.KeyState.PENDING;
import static dev.latchkey.key.KeyState.RETIRED;

import com.google.crypto.tink.KeysetHandle;
import com.google.crypto.tink.aead.AeadConfig;
import com.google.crypto.tink.aead.PredefinedAeadParameters;
import dev.latchkey.internal.Purpose;
import dev.latchkey.key.DestroyedKeys;
import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.KeysetMetadata;
import dev.latchkey.key.PrimitiveFamily;
import dev.latchkey.key.document.internal.DestructionReceipts;
import dev.latchkey.key.document.internal.OwnedDocuments;
import dev.latchkey.key.document.internal.PublicHalves;
import dev.latchkey.key.document.internal.ReferenceNames;
import dev.latchkey.key.document.internal.ReferenceNames.Kind;
import dev.latchkey.key.document.internal.UsageTotals;
import dev.latchkey.key.internal.KeysetSnapshot;
import dev.latchkey.key.rotation.KeyReferences;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.key.rotation.internal.column.ColumnPair;
import dev.latchkey.key.rotation.internal.column.IndexKeys;
import dev.latchkey.key.rotation.internal.column.OnePassCount;
import dev.latchkey.key.rotation.internal.column.RowCheck;
import dev.latchkey.key.rotation.internal.plan.Step.Block;
import dev.latchkey.memory.internal.MemoryKeyEncryptionKeys;
import dev.latchkey.memory.internal.MemoryKeysetStore;
import dev.latchkey.test.MutableClock;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The data of a keyset whose keys, columns and re-encryption a test sets directly. */
final class TestData {
  static final KeysetId ORDERS = new KeysetId("shop", "orders");
  static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

  final MutableClock clock = new MutableClock(START);
  final Job job = new Job();
  final KeysetData data;
  private final MemoryKeysetStore store = new MemoryKeysetStore(clock);
  private final ReferenceNames names = new ReferenceNames(store);
  KeysetSnapshot held = snapshot(0, key(1, RETIRED), key(2, ACTIVE), key(3, PENDING));

  TestData(PrimitiveFamily family) {
    this(family, Purpose.SERVICE);
  }

  TestData(PrimitiveFamily family, Purpose purpose) {
    OwnedDocuments documents =
        new OwnedDocuments(
            store,
            new MemoryKeyEncryptionKeys(),
            1024,
            new UsageTotals(store),
            new PublicHalves(store),
            new DestructionReceipts(store),
            names);
    data =
        new KeysetData(
            ORDERS,
            family,
            () -> held,
            documents,
            time -> Optional.of(START.plus(time)),
            () -> Duration.ofMinutes(5),
            purpose,
            clock);
  }

  static KeyMetadata key(long id, KeyState state, KeyState... earlier) {
    Map<KeyState, Instant> times = new HashMap<>(Map.of(state, START));
    for (KeyState each : earlier) {
      times.put(each, START);
    }
    return new KeyMetadata(id, state, "AES256_GCM", Duration.ZERO, 1, times);
  }

  void hold(long restores, KeyMetadata... keys) {
    held = snapshot(restores, keys);
  }

  private static KeysetSnapshot snapshot(long restores, KeyMetadata... keys) {
    try {
      AeadConfig.register();
      KeysetHandle.Builder handle = KeysetHandle.newBuilder();
      for (KeyMetadata key : keys) {
        KeysetHandle.Builder.Entry entry =
            KeysetHandle.generateEntryFromParameters(PredefinedAeadParameters.AES256_GCM)
                .withFixedId((int) key.id());
        handle.addEntry(key.state() == ACTIVE ? entry.makePrimary() : entry);
      }
      return new KeysetSnapshot(
          new KeysetMetadata("shop", "orders", "test", List.of(keys), DestroyedKeys.NONE, restores),
          handle.build(),
          1,
          START);
    } catch (GeneralSecurityException ex) {
      throw new AssertionError(ex);
    }
  }

  Column column(String name) {
    return column(name, /* plaintext= */ false);
  }

  Column column(String name, boolean plaintext) {
    Column column = new Column(name);
    data.add(
        new ReferenceSource(
            column,
            /* bean= */ null,
            /* listed= */ true,
            column::isUnique,
            plaintext,
            plaintext,
            /* isColumn= */ true,
            column,
            () -> Optional.ofNullable(column.pair)));
    return column;
  }

  void registerElsewhere(String name, Kind kind) {
    names.change(ORDERS, true, stored -> stored.registering(Map.of(name, kind)));
  }

  void start() {
    data.complete();
    data.readData();
  }

  Verdict mayRotate() {
    return data.ask().waiting().mayRotate();
  }

  static final class Column implements KeyReferences, OnePassCount {
    final Map<Long, Long> rows = new HashMap<>();
    boolean unique;
    @Nullable Pair pair;
    @Nullable Totals pass;
    @Nullable RuntimeException failure;
    private final String name;

    Column(String name) {
      this.name = name;
    }

    boolean isUnique() {
      reach();
      return unique;
    }

    private void reach() {
      if (failure != null) {
        throw failure;
      }
    }

    @Override
    public long count(KeysetId keyset, long keyId) {
      reach();
      return rows.getOrDefault(keyId, 0L);
    }

    @Override
    public boolean covers(KeysetId keyset) {
      return true;
    }

    @Override
    public String what() {
      return name;
    }

    @Override
    public Map<OnePassCount, Totals> countAllNow(List<OnePassCount> columns) {
      Map<OnePassCount, Totals> totals = new HashMap<>();
      columns.forEach(each -> each.last().ifPresent(it -> totals.put(each, it)));
      return totals;
    }

    @Override
    public Optional<Totals> last() {
      return Optional.ofNullable(pass);
    }

    @Override
    public long seen(long key) {
      return rows.getOrDefault(key, 0L);
    }
  }

  static final class Pair implements ColumnPair {
    @Nullable Block obstacle;
    @Nullable RuntimeException failure;
    int queries;

    @Override
    public String what() {
      return "index of emails";
    }

    @Override
    public Optional<Block> obstacle() {
      queries++;
      if (failure != null) {
        throw failure;
      }
      return Optional.ofNullable(obstacle);
    }

    @Override
    public Guard guard() {
      return Guard.INTACT;
    }
  }

  static final class Job implements DataReencryption {
    final List<String> calls = new ArrayList<>();
    boolean automatic;
    @Nullable RunState state;
    RowCheck check = RowCheck.NOT_BEGUN;
    RowCheck.@Nullable Due required;
    private KeysetStatus.@Nullable Reencryption status;

    void report(boolean complete, long failed) {
      status =
          new KeysetStatus.Reencryption(
              "alice",
              START,
              null,
              null,
              complete,
              0,
              0,
              failed,
              null,
              0,
              null,
              null,
              false,
              "reencrypt",
              null,
              List.of(),
              List.of(),
              null);
    }

    @Override
    public void start(String by, @Nullable Long rate) {
      calls.add("start " + by);
    }

    @Override
    public void decrypt(String by, @Nullable Long rate) {
      calls.add("decrypt " + by);
    }

    @Override
    public void wake() {
      calls.add("wake");
    }

    @Override
    public KeysetStatus.@Nullable Reencryption status() {
      return status;
    }

    @Override
    public boolean isAutomatic() {
      return automatic;
    }

    @Override
    public RunState state() {
      return state != null
          ? state
          : new RunState(
              RunState.Phase.NONE, RunState.Claim.NONE, automatic, List.of(), null, null);
    }

    @Override
    public RowCheck rowCheck(IndexKeys keys) {
      return check;
    }

    @Override
    public void requireCheck(RowCheck.@Nullable Due due) {
      required = due;
    }
  }
}
