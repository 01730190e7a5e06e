package dev.latchkey.internal.problem;

import dev.latchkey.LatchkeyException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How a problem ends: Latchkey resolves it, or a person acts.
 *
 * @param waits whether the text says what Latchkey does, and when
 * @param text whole sentences; empty if the commands or requests need no explanation
 * @param commands the shell commands or statements to run then, in order
 * @param requests the requests to send then, in order
 * @param risks what can go wrong, as sentences; always includes the risks of all requests
 * @param performed the request that a command performs, with its keyset, for each command that has
 *     replaced a request
 */
public record Remedy(
    boolean waits,
    Text text,
    List<String> commands,
    List<Request> requests,
    List<String> risks,
    Map<String, Request> performed) {

  public Remedy(
      boolean waits, Text text, List<String> commands, List<Request> requests, List<String> risks) {
    this(waits, text, commands, requests, risks, Map.of());
  }

  public Remedy {
    performed = Map.copyOf(performed);
    commands = List.copyOf(commands);
    requests = List.copyOf(requests);
    risks =
        Stream.concat(
                risks.stream(),
                Stream.concat(text.all(Request.class), requests.stream())
                    .flatMap(each -> Stream.ofNullable(each.risk())))
            .distinct()
            .toList();
  }

  /** Says what Latchkey does, and when. */
  public static Remedy waitFor(Text text) {
    return new Remedy(true, text, List.of(), List.of(), List.of());
  }

  /** Says what the person does now. */
  public static Remedy act(Text text) {
    return new Remedy(false, text, List.of(), List.of(), List.of());
  }

  /** The remedy that a failure was {@linkplain #failure created with}, or else its fix as it is. */
  public static Remedy of(LatchkeyException failure) {
    return LatchkeyException.detailOf(failure, Remedy.class)
        .orElseGet(() -> act(Text.valueOf(failure.action())));
  }

  /** Creates a failure from the text of this remedy, and keeps the remedy with it. */
  public <E extends LatchkeyException> E failure(Function<String, E> withFix) {
    return LatchkeyException.withDetail(withFix.apply(toString()), this);
  }

  public Remedy run(List<String> more) {
    return new Remedy(false, text, concat(commands, more), requests, risks, performed);
  }

  public Remedy send(Request request) {
    return new Remedy(false, text, commands, concat(requests, List.of(request)), risks, performed);
  }

  public Remedy risking(String risk) {
    return new Remedy(waits, text, commands, requests, concat(risks, List.of(risk)), performed);
  }

  public Remedy withText(UnaryOperator<Text> change) {
    return new Remedy(waits, change.apply(text), commands, requests, risks, performed);
  }

  /** Returns all requests, including those that commands perform. */
  public List<Request> allRequests() {
    return concat(
        commands.stream().map(performed::get).filter(Objects::nonNull).toList(), requests);
  }

  private static <T> List<T> concat(List<T> first, List<T> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }

  /** The remedy as one paragraph. */
  @Override
  public String toString() {
    return Stream.of(
            Stream.of((waits ? "Wait: " : "") + text),
            commands.stream().map("Run `%s`."::formatted),
            requests.stream().map("Send %s to the rotation endpoint."::formatted),
            risks.stream().map("Risk: %s"::formatted))
        .flatMap(each -> each)
        .collect(Collectors.joining(" "))
        .strip();
  }
}
