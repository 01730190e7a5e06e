package dev.latchkey.actuate.internal.digest;

import dev.latchkey.actuate.RotationDescriptor.Keyset;
import dev.latchkey.actuate.internal.text.DigestEntry;
import dev.latchkey.actuate.internal.text.Groups;
import dev.latchkey.actuate.internal.text.JarCommands;
import dev.latchkey.actuate.internal.text.KeysetNotes;
import dev.latchkey.actuate.internal.text.OperatorBlock;
import dev.latchkey.actuate.internal.text.PageText;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemKind;
import dev.latchkey.internal.problem.Remedy;
import dev.latchkey.internal.problem.Request;
import dev.latchkey.internal.problem.Subject;
import dev.latchkey.internal.problem.Text;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Turns problems and suggestions into the entries that a terminal and the page draw. Those that
 * differ only in their keyset and their keys become one entry. A text marks those differences as
 * {@linkplain Text.Detail details}, so its wording does not matter here.
 *
 * @param keysets all keysets of the application
 * @see CommonCommands
 * @see OperatorBlock
 */
public record ProblemDigest(Map<String, Keyset> keysets, PageText text) {

  /** Kinds with several causes, which one command resolves together. */
  private static final Set<String> OF_ENDING_KEYS =
      Set.of(ProblemKind.COMPROMISED_DATA.name(), "compromised-key-kept", "destruction-waiting");

  private static final Set<String> OF_BACKUPS =
      Set.of(ProblemKind.NOT_BACKED_UP.name(), ProblemKind.BACKUP_OUTDATED.name());

  /** Returns the entries of the problems, and then those of the suggestions for some keysets. */
  public List<DigestEntry> entries(
      List<Problem> problems, Set<String> advised, Function<String, KeysetNotes> notes) {
    Stream<DigestEntry> suggestions =
        keysets.entrySet().stream()
            .filter(it -> advised.contains(it.getKey()))
            .sorted(Map.Entry.comparingByKey())
            .flatMap(
                keyset ->
                    Suggestion.open(keyset.getValue(), notes.apply(keyset.getKey()), text.now())
                        .filter(it -> it.isShownBeside(problems, keyset.getKey()))
                        .map(it -> it.entry(keyset.getKey())))
            .sorted(Comparator.comparing(DigestEntry::level));
    List<DigestEntry> single =
        Stream.concat(problems.stream().map(DigestEntry::of), suggestions)
            .map(this::withCommands)
            .toList();
    List<String> block = OperatorBlock.of(single.stream().filter(OperatorBlock::takes).toList());
    List<DigestEntry> merged =
        Groups.of(single, ProblemDigest::shape).stream().map(ProblemDigest::merged).toList();
    List<DigestEntry> shown = new ArrayList<>();
    for (List<DigestEntry> group :
        Groups.of(withCommonCommands(merged, notes), ProblemDigest::resolution)) {
      sharing(group, OperatorBlock.takes(group.get(0)) ? block : List.of())
          .forEach(it -> shown.add(unlessShown(it, shown)));
    }
    return shown;
  }

  /** One run can resolve a more urgent problem too, such as an index that accepts duplicates. */
  private static DigestEntry unlessShown(DigestEntry entry, List<DigestEntry> above) {
    Remedy own = entry.remedy();
    boolean isShown =
        isOf(OF_ENDING_KEYS, entry)
            && !(own.commands().isEmpty() && own.requests().isEmpty())
            && above.stream().anyMatch(it -> steps(it.remedy()).equals(steps(own)));
    return isShown
        ? entry.with(
            Remedy.act(own.text().then(Text.of("An entry above has the command."))),
            List.of(),
            false)
        : entry;
  }

  private static Object steps(Remedy remedy) {
    return List.of(remedy.commands(), remedy.requests(), remedy.risks());
  }

  private DigestEntry withCommands(DigestEntry entry) {
    return text.commands() instanceof JarCommands jar && entry.subjects().size() == 1
        ? entry.with(jar.advice(entry.names().get(0), entry.remedy()), List.of(), false)
        : entry;
  }

  /** What an entry says and asks for, apart from its subject and its details. */
  private static Object shape(DigestEntry entry) {
    Remedy remedy = entry.remedy();
    String name = entry.names().stream().findFirst().orElse(null);
    if (name == null || remedy.requests().stream().anyMatch(Request::needsInstance)) {
      return entry; // only the subject says where such a request goes
    }
    return Arrays.asList(
        entry.level(),
        entry.kind(),
        entry.subjects().stream().map(Subject::type).toList(),
        entry.finding().general().toString(),
        remedy.waits(),
        remedy.text().general().toString(),
        remedy.risks(),
        OperatorBlock.takes(entry)
            ? OperatorBlock.class
            : remedy.commands().stream().filter(it -> !remedy.performed().containsKey(it)).toList(),
        remedy.allRequests().stream()
            .map(it -> (name.equals(it.keyset()) ? it.to(null) : it).forAnyKey())
            .distinct()
            .toList());
  }

  private static DigestEntry merged(List<DigestEntry> group) {
    List<DigestEntry> alike =
        group.stream().sorted(Comparator.comparing(it -> String.join("", it.names()))).toList();
    DigestEntry first = alike.get(0);
    Map<String, Request> performed = new HashMap<>();
    alike.forEach(it -> performed.putAll(it.remedy().performed()));
    List<String> commands = new ArrayList<>(first.remedy().commands()); // may repeat a statement
    all(alike, it -> it.remedy().commands()).stream()
        .filter(it -> !first.remedy().commands().contains(it))
        .forEach(commands::add);
    return new DigestEntry(
        first.level(),
        first.kind(),
        all(alike, DigestEntry::subjects),
        Text.forAll(alike.stream().map(DigestEntry::finding).toList()),
        new Remedy(
            first.remedy().waits(),
            Text.forAll(alike.stream().map(it -> it.remedy().text()).toList()),
            commands,
            all(alike, it -> it.remedy().requests()),
            first.remedy().risks(),
            performed),
        List.of(),
        /* sharesNext= */ false);
  }

  private List<DigestEntry> withCommonCommands(
      List<DigestEntry> entries, Function<String, KeysetNotes> notes) {
    if (!(text.commands() instanceof JarCommands jar)) {
      return entries;
    }
    CommonCommands common = new CommonCommands(keysets, notes, jar);
    return entries.stream()
        .map(
            entry ->
                common.shorten(
                    entry,
                    isOf(OF_ENDING_KEYS, entry)
                        ? entries.stream()
                            .filter(it -> Objects.equals(it.kind(), entry.kind()))
                            .toList()
                        : List.of(entry)))
        .toList();
  }

  /** What entries have in common whose commands are shown once, such as those of two columns. */
  private static Object resolution(DigestEntry entry) {
    Remedy remedy = entry.remedy();
    if (OperatorBlock.takes(entry)) {
      return OperatorBlock.class;
    }
    if (!remedy.commands().isEmpty() && (isOf(OF_BACKUPS, entry) || isOf(OF_ENDING_KEYS, entry))) {
      return steps(remedy);
    }
    return Arrays.asList(entry.kind(), entry.subjects(), remedy);
  }

  /** Leaves the commands and risks to the last entry, and also the advice that it repeats. */
  private static List<DigestEntry> sharing(List<DigestEntry> entries, List<String> block) {
    DigestEntry last = entries.getLast();
    Remedy shared = last.remedy();
    List<DigestEntry> shown = new ArrayList<>();
    for (DigestEntry each : entries.subList(0, entries.size() - 1)) {
      Remedy own = each.remedy();
      Text advice = own.text().equals(shared.text()) ? Text.NONE : own.text();
      shown.add(
          each.with(
              new Remedy(own.waits(), advice, List.of(), List.of(), List.of()), List.of(), true));
    }
    List<String> risks = all(entries, it -> it.remedy().risks());
    shown.add(
        block.isEmpty()
            ? last
            : last.with(
                new Remedy(false, shared.text(), List.of(), shared.requests(), risks),
                block,
                false));
    return shown;
  }

  private static boolean isOf(Set<String> kinds, DigestEntry entry) {
    return entry.kind() != null && kinds.contains(entry.kind());
  }

  private static <T> List<T> all(List<DigestEntry> entries, Function<DigestEntry, List<T>> part) {
    return entries.stream().map(part).flatMap(List::stream).distinct().toList();
  }
}
