package dev.latchkey.command;

import dev.latchkey.backup.internal.Recovery;
import dev.latchkey.command.internal.Console;
import dev.latchkey.command.internal.InvalidArgumentException;
import dev.latchkey.command.internal.OperatorStore;
import dev.latchkey.command.internal.PrivateFiles;
import dev.latchkey.command.internal.Project;
import dev.latchkey.command.internal.scan.GitHistory;
import dev.latchkey.store.Backend;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.ConfigurableEnvironment;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The steps of a backup that need the private key, which never reaches a server. */
@Command(
    name = "backup",
    description = "Creates the key pair for backups, and recovers keysets and secrets.",
    synopsisSubcommandLabel = "COMMAND")
final class BackupCommand {

  enum Store {
    vault,
    file
  }

  @Command(description = "Writes a new key pair. Overwrites no file.")
  void keygen(
      @Mixin Console console,
      @Mixin Project project,
      @Option(
              names = "--private-key",
              required = true,
              paramLabel = "FILE",
              description = "Opens backups. Keep it offline.")
          Path privateKey,
      @Option(
              names = "--public-key",
              required = true,
              paramLabel = "FILE",
              description = "For latchkey.backup.public-key.")
          Path publicKey)
      throws IOException {
    Recovery.generateKeys(
        PrivateFiles.outside(project, privateKey, "--private-key", "file"), publicKey);
    console.line(
        "Wrote %s. Keep it offline, in two places: without this private key, you cannot decrypt your backups.",
        privateKey);
    console.line(
        "Wrote %s. Add it to the application, and name it in latchkey.backup.public-key.",
        publicKey);
    if (GitHistory.ignores(privateKey.toRealPath()).equals(Optional.of(false))) {
      console.note(
          "Warning: %s is in another Git work tree, where it can be committed. Move it out now: it opens every backup."
              .formatted(privateKey));
    }
  }

  @Command(description = "Shows a backup, and writes the keysets and secrets that the store lacks.")
  void recover(
      @Mixin Console console,
      @Mixin Project project,
      @Parameters(paramLabel = "BACKUP", description = "File that the action 'backup' wrote.")
          Path file,
      @Option(
              names = "--private-key",
              required = true,
              paramLabel = "FILE",
              description = "Private key of 'backup keygen'.")
          Path privateKey,
      @Option(
              names = "--store",
              description = "vault or file (the embedded store). Default: as configured.")
          @Nullable Store store,
      @Option(names = "--apply", description = "Writes to the store. Default: only shows the plan.")
          boolean apply,
      @Option(
              names = "--force",
              description =
                  "Also merges a keyset that differs, and overwrites one that does not open.")
          boolean force,
      @Option(
              names = "--sha256",
              paramLabel = "DIGEST",
              description = "Refuses a file with another SHA-256. Take it from the job's log.")
          @Nullable String digest,
      @Option(
              names = "--replace",
              paramLabel = "PATH#FIELD",
              description = "Gives a field that differs the value of the backup.")
          @Nullable Set<String> replace)
      throws IOException {
    Recovery recovery = Recovery.open(file, privateKey);
    Set<String> replaced = Objects.requireNonNullElse(replace, Set.of());
    checkOptions(recovery, digest, replaced);
    console.line("%s%n", recovery.contents());
    project.requireApplication();
    ConfigurableEnvironment environment = project.environment();
    RecoveryTarget destination =
        new RecoveryTarget(project, environment, recovery, store == null ? null : store.name());
    recovery.requireOwner(environment, destination.isShared());
    console.line("Store: %s", destination.description());
    List<String> next = new ArrayList<>();
    List<String> unrecovered = new ArrayList<>();
    List<String> settings = new ArrayList<>();
    String applying = project.advice().with("--apply").again(file.toString());
    if (!apply && destination.isNewEmbeddedStore()) {
      console.line("The store does not exist: create it, and write everything.");
    } else {
      try (OperatorStore target = destination.open(apply, console);
          KeysetLogin login = destination.login(target, apply || digest != null, console)) {
        Function<Backend, Recovery.Plan> plan =
            backend ->
                recovery.plan(
                    destination.connect(backend, login), target.secrets(), environment, replaced);
        Recovery.Plan shown = target.call(plan);
        shown.lines().forEach(each -> console.line("%s", each));
        shown.check(force);
        shown.disputed().forEach(each -> next.add(choice(each, project, file)));
        next.addAll(shown.cautions());
        if (apply) { // plans again, since a refused write is repeated with the application's login
          target.run(backend -> plan.apply(backend).apply(force));
          unrecovered.addAll(shown.unrecovered());
          settings.addAll(
              target.call(backend -> recovery.adviceOnGenerations(backend, environment)));
        } else {
          shown.requireNoLostKeyset(applying);
        }
      }
    }
    if (apply) {
      console.line(
          "%nRecovered%s%s. Next:",
          unrecovered.isEmpty() ? "" : " only the keysets in the file",
          next.isEmpty() ? "" : ", but some secrets may not have their old values");
      next.addAll(0, unrecovered);
      next.addAll(settings);
      next.addAll(recovery.advice());
      next.forEach(each -> console.line("- %s", each));
    } else {
      next.forEach(each -> console.line("%n%s", each));
      console.line(
          "%nNothing was written. %s, run:",
          digest == null
              ? "If the SHA-256 is in the log of your backup job"
              : "The SHA-256 is right. To recover");
      console.line("    %s", applying);
    }
  }

  private static void checkOptions(
      Recovery recovery, @Nullable String digest, Set<String> replaced) {
    if (digest != null) {
      if (!digest.strip().matches("\\p{XDigit}{64}")) {
        throw new InvalidArgumentException(
            "Invalid --sha256: expected 64 hexadecimal digits",
            "Copy them from the line 'SHA-256' in the log of the backup job.");
      }
      recovery.requireDigest(digest.strip());
    }
    for (String each : replaced) {
      if (!recovery.fields().contains(each)) {
        throw new InvalidArgumentException(
            "Invalid --replace: the backup has no field " + each,
            "Run the command without --replace. It names the fields that differ.");
      }
    }
  }

  /** A value that was generated again looks the same as a password that was changed on purpose. */
  private static String choice(String field, Project project, Path file) {
    return """
        %s differs between the store and the backup. Either value may be right.
          If it was changed on purpose after the backup, do nothing. Risk: what depends on the old value, such as hashes with a pepper, no longer works.
          If a startup has generated it again, run this, and restart the instances. Risk: what depends on the store's value, such as a login, no longer works.
            %s"""
        .formatted(
            field,
            project.advice().with("--apply").with("--replace", field).again(file.toString()));
  }
}
