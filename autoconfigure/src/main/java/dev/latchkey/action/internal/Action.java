package dev.latchkey.action.internal;

import static dev.latchkey.actuate.internal.text.InvalidRequestException.require;
import static java.util.stream.Collectors.joining;

import dev.latchkey.LatchkeyException;
import dev.latchkey.actuate.CertificateDescriptor;
import dev.latchkey.actuate.RotationDescriptor;
import dev.latchkey.actuate.RotationDescriptor.Keyset;
import dev.latchkey.actuate.RotationDescriptor.Performed;
import dev.latchkey.actuate.RotationOperations;
import dev.latchkey.actuate.SecretDescriptor;
import dev.latchkey.actuate.internal.page.RotationPage;
import dev.latchkey.actuate.internal.text.ActionAudit;
import dev.latchkey.actuate.internal.text.ActionRequest;
import dev.latchkey.actuate.internal.text.InvalidRequestException;
import dev.latchkey.actuate.internal.text.JarCommands;
import dev.latchkey.actuate.internal.text.Outcome;
import dev.latchkey.actuate.internal.text.PageText;
import dev.latchkey.actuate.internal.text.UncountedData;
import dev.latchkey.backup.internal.BackupSummary;
import dev.latchkey.backup.internal.BackupWriter;
import dev.latchkey.backup.internal.Drill;
import dev.latchkey.backup.internal.OtherKeysets;
import dev.latchkey.internal.ApplicationTime;
import dev.latchkey.internal.AttendedRun;
import dev.latchkey.internal.Inspectable;
import dev.latchkey.internal.Parallel;
import dev.latchkey.internal.Printable;
import dev.latchkey.internal.Purpose;
import dev.latchkey.internal.problem.MissingKeys;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemList;
import dev.latchkey.internal.problem.ProblemLog;
import dev.latchkey.internal.problem.Remedy;
import dev.latchkey.internal.problem.Request;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.internal.KeysetSnapshot;
import dev.latchkey.key.internal.SignatureKeys;
import dev.latchkey.key.internal.token.JwkSets;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.key.rotation.internal.KeysetOwner;
import dev.latchkey.key.rotation.internal.RequestedAction;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.key.rotation.internal.Rotator;
import dev.latchkey.property.internal.ActionLifecycle;
import dev.latchkey.property.internal.StoreChoice;
import dev.latchkey.secret.rotating.internal.RotatingSecrets;
import dev.latchkey.store.Backend;
import dev.latchkey.store.internal.ChecksPolicy;
import dev.latchkey.store.internal.ChecksPolicy.Gaps;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.BeansException;
import org.springframework.context.ConfigurableApplicationContext;

/** Performs the action of a command line, in an application whose beans exist. */
final class Action {

  private static final Logger logger = LoggerFactory.getLogger(Action.class);

  private static final String ONLY_HERE =
      " This concerns only this process: each running instance refreshes its own.";

  private final Arguments arguments;
  private final ConfigurableApplicationContext context;
  private final ActionProcess process;
  private final RotationOperations operations;
  private final RotationService rotation;
  private final ProblemList problems;
  private final JarCommands commands;

  Action(Arguments arguments, ConfigurableApplicationContext context, ActionProcess process) {
    this.arguments = arguments;
    this.context = context;
    this.process = process;
    this.operations = context.getBean(RotationOperations.class);
    this.rotation = context.getBean(RotationService.class);
    this.problems = context.getBean(ProblemList.class);
    this.commands = JarCommands.in(context.getEnvironment());
  }

  Report perform() {
    try {
      if (arguments.is(JarAction.BACKUP)) {
        return backUp(arguments.request());
      }
      if (arguments.is(JarAction.PUBLIC_KEYS)) {
        return publicKeys(arguments.name().orElseThrow());
      }
      start();
      if (arguments.is(JarAction.DRILL)) {
        inspect();
        return DrillLaunch.report(
            Drill.in(context)
                .orElseThrow()
                .judge(context, new UncountedData(context.getBeanFactory())::of));
      }
      if (arguments.is(JarAction.STATUS)) {
        return status();
      }
      if (arguments.is(JarAction.DESTRUCTION_STEPS)) {
        return destructionSteps(arguments.name().orElseThrow());
      }
      RequestedAction request = arguments.requested();
      String name = arguments.name().orElse("");
      if (name.isEmpty() && arguments.is(KeyAction.REWRAP)) {
        return new RewrapAll(rotation, operations, context).perform(request);
      }
      if (name.isEmpty() && arguments.is(KeyAction.PAUSE)) {
        return new PauseAll(rotation.owners(), operations, commands, OtherKeysets.in(context))
            .perform(request);
      }
      return arguments.isBatch() ? actOnEach(name, request) : act(name, request);
    } catch (InvalidRequestException ex) {
      return Report.invalid(ex);
    } catch (LatchkeyException ex) {
      Report failure = Report.of(ex, this::advice);
      return arguments.is(JarAction.DRILL) ? DrillLaunch.withoutAdvice(failure) : failure;
    } catch (InterruptedException ex) {
      return Report.interrupted(arguments);
    }
  }

  private Report backUp(ActionRequest request) {
    logger.info("Performing the action backup (requested by {})", request.by());
    ActionAudit audit = new ActionAudit(context);
    BackupWriter.Written backup;
    try {
      backup = BackupWriter.write(Path.of(arguments.get(Option.OUTPUT).orElseThrow()), context);
    } catch (RuntimeException ex) {
      audit.add(request, "refused");
      throw ex;
    }
    BackupSummary contents = backup.contents();
    logger.info(
        "Saved the backup {}, encrypted for backup key {} (SHA-256 {})",
        backup.file(),
        contents.recipient(),
        contents.sha256());
    audit.add(
        request,
        "performed",
        "file=" + backup.file(),
        "recipient=" + contents.recipient(),
        "sha256=" + contents.sha256());
    Report report =
        new Report(
            backup.attention().isEmpty() ? ExitCode.DONE : ExitCode.ATTENTION,
            backup.text(),
            backup);
    return ReencryptAll.afterBackup(rotation.owners(), commands)
        .map(report::withNote)
        .orElse(report);
  }

  /** Brings this process up to what an instance knows after its first refresh. */
  private void start() {
    context.getBeansOfType(ActionLifecycle.class).values().stream()
        .filter(each -> arguments.purpose() == Purpose.ACTION || !each.writes())
        .sorted(Comparator.comparingInt(ActionLifecycle::getPhase))
        .forEach(
            each -> {
              process.beforeExit(each::stop);
              each.start();
            });
    Parallel.withThreads(rotation::completeReferences);
    owners().forEach(each -> each.data().countWith(() -> {})); // the exit would cut a count short
    owners().forEach(each -> each.erasureSearch().showProgress(System.err::println));
    rotation.refresh();
    owners().flatMap(each -> each.data().attendedRun().stream()).forEach(Action::tryToLook);
  }

  /** A compromise must not fail because of the last run. The status reports such a failure. */
  private static void tryToLook(AttendedRun run) {
    try {
      run.look();
    } catch (LatchkeyException ex) {
      logger.warn("The progress of the last re-encryption is unknown: {}", ex.getMessage());
    }
  }

  private Stream<KeysetOwner> owners() {
    return arguments.name().map(Set::of).orElseGet(rotation.registry()::names).stream()
        .flatMap(name -> rotation.owned(name).stream());
  }

  /** Counts and checks now what an instance does in the background. */
  private void inspect() {
    logger.info("Counting the encrypted data");
    List<Problem> unknown = owners().flatMap(each -> each.inspect().stream()).toList();
    problems.add(() -> unknown);
    problems.add(context.getBean(RotatingSecrets.class)::lastRejections);
    for (Inspectable each : context.getBeansOfType(Inspectable.class).values()) {
      arguments.name().ifPresentOrElse(each::inspect, each::inspect);
    }
  }

  private Report status() {
    String name = arguments.name().orElse(null);
    if (name != null && operations.named(name) == null) {
      return unknown(name);
    }
    inspect();
    Gaps gaps = policyGaps();
    problems.add(gaps::problems);
    if (arguments.get(Option.FORMAT).equals(Optional.of("json"))) {
      gaps.lines().forEach(each -> logger.warn("The policy of this login lacks: {}", each));
    }
    RotationDescriptor status =
        operations.status(HiddenSecrets.in(context.getEnvironment()).references());
    List<Problem> open = openProblems();
    if (name != null && arguments.get(Option.FORMAT).equals(Optional.of("json"))) {
      new ProblemLog(logger).update(open);
    }
    List<String> facts = new UnderWay(rotation, context, clock().instant()).lines(name);
    StatusText layout = statusText();
    String text =
        layout.of(status, name, open, facts, gaps.lines())
            + arguments.get(Option.PAGE).map(file -> savePage(file, status)).orElse("");
    return new Report(
            open.isEmpty() ? ExitCode.DONE : ExitCode.ATTENTION,
            text,
            name == null ? status : Objects.requireNonNull(operations.withHistory(name)))
        .listingNotes(layout.notes())
        .listingProblems(name == null ? List.of() : open);
  }

  /** An application without Vault may have no store to open. */
  private Gaps policyGaps() {
    if (!StoreChoice.hasVault(context.getEnvironment())) {
      return Gaps.NONE;
    }
    try {
      return context.getBean(Backend.class).connections().all().stream()
          .filter(ChecksPolicy.class::isInstance)
          .map(each -> ((ChecksPolicy) each).policyGaps())
          .findFirst()
          .orElse(Gaps.NONE);
    } catch (BeansException | LatchkeyException ex) {
      logger.warn("The policy was not checked: {}", ex.getMessage());
      return Gaps.NONE;
    }
  }

  private String savePage(String file, RotationDescriptor status) {
    try {
      Files.writeString(
          Path.of(file),
          RotationPage.of(status, problems.current(), operations::notes, pageText()));
      return "\nThe page is saved as %s.".formatted(file);
    } catch (IOException | InvalidPathException ex) {
      throw new LatchkeyException(
          "The page cannot be saved as %s: %s".formatted(file, ex.getClass().getSimpleName()),
          "Set --latchkey.page to a file in a directory that exists and is writable.",
          ex);
    }
  }

  private Report publicKeys(String name) {
    if (operations.named(name) == null) {
      return unknown(name);
    }
    KeysetSnapshot keyset =
        rotation.find(name).isPresent() ? rotation.registry().snapshot(name) : null;
    if (keyset == null || !SignatureKeys.canExport(keyset)) {
      return Report.error(
          ExitCode.INVALID,
          "'%s' is not a keyset of PublicKeySign".formatted(name),
          rotation.keyset(name).filter(it -> JwkSets.canHold(it.template())).isPresent()
              ? "To publish its keys, add the dependency dev.latchkey:latchkey-jwks, and set latchkey.keysets.%s.jwks.path."
                  .formatted(name)
              : "Name a keyset with a template such as ED25519_RAW.");
    }
    return new Report(ExitCode.DONE, SignatureKeys.asPem(keyset), SignatureKeys.asJwkSet(keyset));
  }

  private Report destructionSteps(String name) {
    if (operations.named(name) == null) {
      return unknown(name);
    }
    String steps =
        operations
            .destruction(name, commands)
            .orElseThrow(
                () ->
                    new InvalidRequestException(
                        "The application does not own a keyset with this name."));
    return new Report(ExitCode.DONE, steps, Map.of("steps", steps));
  }

  private Report actOnEach(String name, RequestedAction request) throws InterruptedException {
    Batch batch = new Batch(name, request, context);
    if (batch.isForAllKeysets()) {
      batch.noteOtherKeysets();
    } else if (operations.named(name) == null) {
      return unknown(name);
    } else if (batch.keysets().isEmpty()) {
      throw new InvalidRequestException("The application does not own a keyset with this name.");
    }
    UncountedData uncounted = new UncountedData(context.getBeanFactory());
    EndCompromisedKeys end = new EndCompromisedKeys(batch, uncounted, clock());
    switch (request.action()) {
      case COMPROMISE -> new CompromiseAll(batch, context, clock()).perform();
      case REENCRYPT -> new ReencryptAll(batch, uncounted, process).perform();
      case SCHEDULE_DESTROY -> end.schedule();
      case CANCEL_DESTROY -> end.cancel();
      case DESTROY -> end.destroy();
      default -> throw new IllegalArgumentException(request.action().text());
    }
    return batch.report(openProblems(), statusText()::lines);
  }

  private Report act(String name, RequestedAction request) throws InterruptedException {
    KeyAction action = request.action();
    Rotator keyset = rotation.find(name).orElse(null);
    require(
        keyset == null || arguments.get(Option.KEYSET).isPresent(),
        "'%s' is a keyset. To act on it, use --latchkey.keyset.".formatted(name));
    Optional<AttendedRun> run = rotation.owned(name).flatMap(it -> it.data().attendedRun());
    run.ifPresent(it -> process.beforeExit(it::leave));
    logger.info(
        "Performing the action {} on {} (requested by {})",
        action.text(),
        Printable.name(name),
        request.by());
    if (keyset == null) {
      return reportOnThisProcess(name, operations.perform(arguments.request()));
    }
    Performed performed = operations.perform(keyset, request).response();
    if (action.startsRun()) {
      RunWatch.End end =
          new RunWatch(rotation.owned(name).orElseThrow(), run.orElseThrow()).await();
      if (end.code() != ExitCode.FAILED) {
        inspect();
      }
      return report(name, performed, end.code(), end.message());
    }
    if (action == KeyAction.COMPROMISE
        && new ReplacementWatch(
                rotation.owned(name).orElseThrow(),
                context.getBean(Backend.class).keysets(),
                clock())
            .attempt(request.by())) {
      KeysetStatus now = rotation.keyset(name).orElseThrow();
      return report(
          name,
          performed,
          now.metadata().active().compromised() ? ExitCode.ATTENTION : ExitCode.DONE,
          Outcome.compromised(request.key(), now, operations.notes(name).run()));
    }
    if (action.needsKey()
        && performed.keyset().keys().stream().anyMatch(it -> it.state() == KeyState.COMPROMISED)) {
      inspect(); // without a count, the other compromised keys seem to have data
    }
    boolean runFollows =
        action == KeyAction.ROTATE
            && owners()
                .anyMatch(
                    it ->
                        it.definition().reencryptsAfterRotation()
                            && !it.data().runs().state().isPaused());
    boolean isOpen =
        performed.isOpen(Objects.toString(request.key(), null))
            || (action == KeyAction.COUNT && isPartlyCounted(performed.keyset()))
            || (action == KeyAction.COMPROMISE && owners().anyMatch(Action::keepsCompromisedKey));
    return report(
        name,
        performed,
        isOpen ? ExitCode.ATTENTION : ExitCode.DONE,
        performed.message() + (runFollows ? " A running instance re-encrypts its data." : ""));
  }

  /** Reports the result for a secret or certificate, which is null if the name is unknown. */
  private Report reportOnThisProcess(String name, @Nullable Object result) {
    if (result instanceof SecretDescriptor.Performed secret) {
      String message = secret.message() + ONLY_HERE;
      return new Report(
          ExitCode.DONE,
          message,
          new SecretDescriptor.Performed(secret.action(), secret.secret(), message));
    }
    if (result instanceof CertificateDescriptor.Performed bundle) {
      String message = bundle.message() + ONLY_HERE;
      return new Report(
          ExitCode.DONE,
          message,
          new CertificateDescriptor.Performed(bundle.action(), bundle.certificate(), message));
    }
    return unknown(name);
  }

  /** Whether the compromised key stays active until an operator replaces it. */
  static boolean keepsCompromisedKey(KeysetOwner keyset) {
    return keyset.data().metadata().active().compromised()
        && (keyset.data().rotatesInSteps()
            ? keyset.data().runs().state().isPaused()
            : !Outcome.isReplacedAutomatically(keyset.status()));
  }

  private static boolean isPartlyCounted(Keyset keyset) {
    return keyset.keys().stream()
        .anyMatch(it -> it.references() != null && !it.references().complete());
  }

  private Report report(String name, Performed performed, ExitCode code, String message) {
    Keyset keyset = (Keyset) Objects.requireNonNull(operations.named(name));

    Performed now = new Performed(performed.action(), keyset, performed.risk(), message);
    StatusText layout = statusText();
    List<Problem> open = openProblems();
    Long destroyed = arguments.is(KeyAction.DESTROY) ? arguments.requested().key() : null;
    List<String> checks = endOfUse(name);
    String lines = message + checks.stream().map("\n"::concat).collect(joining());
    Performed shown = new Performed(performed.action(), keyset, performed.risk(), lines);
    Report report =
        new Report(code, layout.of(name, shown, destroyed, open), now)
            .listingNotes(checks)
            .listingNotes(layout.notes())
            .listingProblems(open);
    return arguments.is(KeyAction.COMPROMISE)
        ? MasterKeyChange.beforeCompromise(owners().toList(), context.getEnvironment())
            .map(report::withNote)
            .orElse(report)
        : report;
  }

  /** What was checked before a key became unusable, what was not, and how to undo that. */
  private List<String> endOfUse(String name) {
    if (!arguments.is(KeyAction.DISABLE) && !arguments.is(KeyAction.SCHEDULE_DESTROY)) {
      return List.of();
    }
    RequestedAction request = arguments.requested();
    Long key = Objects.requireNonNull(request.key());
    Request undo =
        arguments.is(KeyAction.DISABLE) ? Request.enable(key) : Request.cancelDestroy(key);
    List<String> lines =
        List.of(
            "Checked: no row that Latchkey counts needs the key.",
            "Not checked: whether running instances, tokens, backups or other data still need the key.",
            "If anything fails without the key, undo this step: " + commands.request(name, undo));
    boolean isChecked = !request.force() && owners().anyMatch(it -> it.data().isCounted());
    return isChecked ? lines : lines.subList(1, lines.size());
  }

  private Report unknown(String name) {
    LatchkeyException unknown = operations.unknown(name);
    return Report.error(
        ExitCode.INVALID,
        String.valueOf(unknown.getMessage()),
        advice(Remedy.of(unknown)).toString());
  }

  /** The problems of the action's subject, their causes, and those of the whole application. */
  private List<Problem> openProblems() {
    List<Problem> all = problems.current();
    Predicate<Problem> isOwn =
        it -> it.name() == null || arguments.name().map(it::concerns).orElse(true);
    boolean awaitsKeys = all.stream().filter(isOwn).anyMatch(MissingKeys::areAwaitedBy);
    return all.stream()
        .filter(isOwn.or(it -> awaitsKeys && MissingKeys.areReportedBy(it)))
        .toList();
  }

  private Remedy advice(Remedy remedy) {
    return commands.advice(arguments.name().orElse("KEYSET"), remedy);
  }

  private StatusText statusText() {
    String vault =
        context.getEnvironment().resolvePlaceholders("${" + StoreChoice.VAULT + ":your address}");
    return new StatusText(operations, pageText(), vault);
  }

  private PageText pageText() {
    return new PageText(clock().instant(), commands);
  }

  private Clock clock() {
    return context.getBean(ApplicationTime.class).clock();
  }
}
