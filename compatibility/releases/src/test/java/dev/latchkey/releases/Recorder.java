package dev.latchkey.releases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.releases.accounts.AccountRecording;
import dev.latchkey.releases.certificates.CertificateRecording;
import dev.latchkey.releases.contacts.ContactRecording;
import dev.latchkey.releases.fields.FieldRecording;
import dev.latchkey.releases.keysets.KeysetRecording;
import dev.latchkey.releases.keysets.PinRecording;
import dev.latchkey.releases.keysets.ShiftedVault;
import dev.latchkey.releases.mailboxes.MailboxRecording;
import dev.latchkey.releases.members.DatabaseNameRecording;
import dev.latchkey.releases.members.FillRecording;
import dev.latchkey.releases.members.MemberRecording;
import dev.latchkey.releases.members.MissedRowRecording;
import dev.latchkey.releases.payees.DecryptRecording;
import dev.latchkey.releases.payees.NullRecording;
import dev.latchkey.releases.payees.PauseRecording;
import dev.latchkey.releases.payees.PayeeRecording;
import dev.latchkey.releases.positions.PositionRecording;
import dev.latchkey.releases.stores.AwsStore;
import dev.latchkey.releases.stores.Store;
import dev.latchkey.releases.stores.VaultStore;
import dev.latchkey.releases.tenants.TenantRecording;
import dev.latchkey.releases.tenants.UnfinishedTableRecording;
import dev.latchkey.releases.tokens.CompromiseRecording;
import dev.latchkey.releases.tokens.TokenKeysRecording;
import dev.latchkey.test.internal.process.JavaProcess;
import dev.latchkey.test.internal.software.Software;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the jars of a release, and saves what they store below {@code recorded}. The build does not
 * run it: compatibility/README.md has the command.
 */
class Recorder {

  private static final String KINDS =
      "embedded,vault,jdbc,jdbc-aws,jdbc-pkcs11,jdbc-tink,jdbc-restored,fields,tenants,"
          + "unfinished-tables,development-ca,members,next-columns,"
          + "tokens-embedded,tokens-vault,tokens-aws,fills,database-names,no-next-key,"
          + "jdbc-master-key,table-keys,pins,contacts,payees,paused,"
          + "shared-fence,null-first,decrypted-null,"
          + "ignored-fields,positions,written-null,missed-rows";

  private final String release = Objects.requireNonNull(System.getProperty("release"), "-Drelease");

  private final Path checkout =
      Path.of(Objects.requireNonNull(System.getProperty("checkout"), "-Dcheckout"));

  @Test
  void record(@TempDir Path work) throws Exception {
    ExecutorService threads = Executors.newFixedThreadPool(2);
    try {
      List<Callable<String>> tasks = new ArrayList<>();
      for (String kind : System.getProperty("kinds", KINDS).split(",", -1)) {
        tasks.add(() -> record(kind, work));
      }
      for (Future<String> each : threads.invokeAll(tasks)) {
        each.get();
      }
    } finally {
      threads.shutdown();
    }
  }

  private String record(String kind, Path work) throws Exception {
    Path recording = Files.createDirectories(Recording.ROOT.resolve(release).resolve(kind));
    assertThat(recording).as("A recording never changes").isEmptyDirectory();
    try (Store store = Store.of(kind, release, Files.createDirectory(work.resolve(kind)))) {
      switch (kind) {
        case "fields" -> run(FieldRecording.class, "all", recording, store, Map.of());
        case "tenants" -> run(TenantRecording.class, "all", recording, store, Map.of());
        case "table-keys" ->
            run(
                TenantRecording.class,
                "all",
                recording,
                store,
                Map.of("SPRING_SQL_INIT_SCHEMALOCATIONS", "classpath:table-keys.sql"));
        case "pins" -> run(PinRecording.class, "all", recording, store, Map.of());
        case "unfinished-tables" ->
            run(UnfinishedTableRecording.class, "all", recording, store, Map.of());
        case "development-ca" -> run(CertificateRecording.class, "all", recording, store, Map.of());
        case "members" -> run(MemberRecording.class, "all", recording, store, Map.of());
        case "next-columns" -> run(AccountRecording.class, "all", recording, store, Map.of());
        case "tokens-embedded", "tokens-vault", "tokens-aws" ->
            run(TokenKeysRecording.class, "all", recording, store, Map.of());
        case "contacts" -> run(ContactRecording.class, "all", recording, store, Map.of());
        case "payees" -> run(PayeeRecording.class, "all", recording, store, Map.of());
        case "paused" -> run(PauseRecording.class, "all", recording, store, Map.of());
        case "null-first" -> run(ContactRecording.class, "null-first", recording, store, Map.of());
        case "decrypted-null" -> run(DecryptRecording.class, "all", recording, store, Map.of());
        case "written-null" -> run(NullRecording.class, "all", recording, store, Map.of());
        case "ignored-fields" -> run(MailboxRecording.class, "all", recording, store, Map.of());
        case "positions" -> run(PositionRecording.class, "all", recording, store, Map.of());
        case "missed-rows" -> run(MissedRowRecording.class, "all", recording, store, Map.of());
        case "shared-fence" -> {
          run(KeysetRecording.class, "begin", recording, store, clockSetBack());
          ((VaultStore) store).denyTrimming();
          run(KeysetRecording.class, "fence", recording, store, Map.of());
          run(KeysetRecording.class, "describe", recording, store, Map.of());
        }
        case "fills" -> run(FillRecording.class, "all", recording, store, Map.of());
        case "database-names" ->
            run(DatabaseNameRecording.class, "all", recording, store, Map.of());
        case "no-next-key" -> {
          run(TokenKeysRecording.class, "all", recording, store, Map.of());
          ((AwsStore) store).denyNewKeys();
          run(CompromiseRecording.class, "all", recording, store, Map.of());
        }
        default -> {
          run(KeysetRecording.class, "begin", recording, store, clockSetBack());
          run(KeysetRecording.class, "end", recording, store, Map.of());
          if (kind.equals("jdbc-restored")) {
            run(KeysetRecording.class, "restore", recording, store, Map.of());
          }
          run(KeysetRecording.class, "describe", recording, store, Map.of());
        }
      }
      store.save(recording);
    }
    return kind;
  }

  private static synchronized Map<String, String> clockSetBack() throws IOException {
    try (Stream<Path> files = Files.walk(Software.fromApt("faketime", "libfaketime").prefix())) {
      return Map.of(
          "LD_PRELOAD",
          files
              .filter(file -> file.endsWith("libfaketime.so.1"))
              .findAny()
              .orElseThrow()
              .toString(),
          "FAKETIME",
          "-" + ShiftedVault.SHIFT.toDays() + "d",
          "FAKETIME_DONT_FAKE_MONOTONIC",
          "1",
          "FAKETIME_FORCE_MONOTONIC_FIX",
          "0");
    }
  }

  private void run(
      Class<?> main, String step, Path recording, Store store, Map<String, String> environment)
      throws Exception {
    List<String> command = new ArrayList<>();
    if (step.matches("end|restore")) {
      command.add("-XX:TieredStopAtLevel=4"); // these steps encrypt millions of times
    }

    command.addAll(List.of("-Daws.accessKeyId=test", "-Daws.secretAccessKey=test"));
    command.addAll(
        List.of("-cp", ReleaseClassPath.of(checkout), main.getName(), step, recording.toString()));
    command.addAll(List.of(store.arguments()));
    Path log = Path.of("target/recorder-%s.log".formatted(recording.getFileName()));
    ProcessBuilder builder =
        JavaProcess.of(command).redirectErrorStream(true).redirectOutput(log.toFile());
    builder.environment().putAll(environment);
    int exitCode = builder.start().waitFor();
    assertThat(exitCode).as("%s of %s:%n%s", step, recording, Files.readString(log)).isZero();
  }
}
