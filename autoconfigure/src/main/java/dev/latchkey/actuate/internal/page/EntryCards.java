package dev.latchkey.actuate.internal.page;

import dev.latchkey.actuate.internal.digest.ProblemDigest;
import dev.latchkey.actuate.internal.text.DigestEntry;
import dev.latchkey.actuate.internal.text.Markup;
import dev.latchkey.actuate.internal.text.PageText;
import dev.latchkey.actuate.internal.text.ProblemText;
import dev.latchkey.internal.problem.Remedy;
import dev.latchkey.internal.problem.Severity;
import dev.latchkey.internal.problem.Subject;
import dev.latchkey.internal.problem.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.IntStream;

/** Draws the entries of the {@link ProblemDigest} on the page. A risk precedes its command. */
record EntryCards(PageText text) {

  /** A longer list of names or commands is folded. */
  private static final int MOST = 10;

  /** Draws a card for each entry. Entries that share their commands share a card. */
  Markup draw(List<DigestEntry> entries) {
    List<Markup> cards = new ArrayList<>();
    int first = 0;
    for (int i = 0; i < entries.size(); i++) {
      if (!entries.get(i).sharesNext()) {
        cards.add(
            Markup.of(
                "<li class=\"%s\">%s</li>\n",
                entries.get(first).level().text(),
                Markup.join(entries.subList(first, i + 1).stream().map(this::entry).toList())));
        first = i + 1;
      }
    }
    return cards.isEmpty()
        ? Markup.NONE
        : Markup.of("<ol class=\"entries\">\n%s</ol>\n", Markup.join(cards));
  }

  /** Counts the cards of problems by their severity, which is that of their first entry. */
  static String summary(List<DigestEntry> entries) {
    return ProblemText.summary(
        IntStream.range(0, entries.size())
            .filter(i -> i == 0 || !entries.get(i - 1).sharesNext())
            .mapToObj(entries::get)
            .filter(it -> !it.isSuggestion())
            .map(it -> Severity.valueOf(it.level().name())));
  }

  private Markup entry(DigestEntry entry) {
    Remedy remedy = entry.remedy();
    List<Markup> commands = new ArrayList<>();
    remedy.commands().forEach(it -> commands.add(PageText.command(it)));
    remedy
        .requests()
        .forEach(it -> commands.add(text.request(Objects.requireNonNull(it.keyset()), it)));
    Markup label =
        entry.isSuggestion()
            ? Markup.NONE
            : Markup.of("<b>%s:</b> ", remedy.waits() ? "Wait" : "Do");
    return Markup.of(
        "%s%s%s%s%s",
        finding(entry),
        remedy.text().isEmpty() ? "" : Markup.of("<p>%s%s</p>", label, text.draw(remedy.text())),
        Markup.each("<p><b>Risk:</b> %s</p>", remedy.risks()),
        folded(
            commands.size(), "command", Markup.each("<div class=\"command\">%s</div>", commands)),
        entry.block().isEmpty()
            ? ""
            : Markup.of(
                "<p>As an operator of Vault, paste this block:</p>%s",
                folded(
                    entry.block().size(),
                    "line",
                    Markup.of(
                        "<div class=\"command\">%s</div>",
                        PageText.command(String.join("\n", entry.block()))))));
  }

  /** Draws the finding after its subject, or between the number and the names of several. */
  private Markup finding(DigestEntry entry) {
    List<Subject> all = Subject.withShared(entry.subjects(), entry.finding());
    Text finding = entry.finding().replace(Subject.Shared.class, it -> Text.NONE);
    String noun = all.isEmpty() ? "" : all.get(0).type().toLowerCase(Locale.ROOT);
    String subject = all.size() == 1 ? all.get(0).text() : PageText.count(all.size(), noun);
    Markup names =
        Markup.of("%s", String.join(", ", all.stream().map(Subject::name).sorted().toList()));
    return Markup.of(
        "<p class=\"finding\"><b>%s%s</b> <span class=\"tag %s\">%3$s%s</span></p>%s",
        all.isEmpty() || (all.size() == 1 && all.get(0).begins(finding)) ? "" : subject + ": ",
        text.draw(finding),
        entry.level().text(),
        entry.kind() == null ? "" : ": " + entry.kind(),
        all.size() < 2
            ? ""
            : Markup.of("<div class=\"soft\">%s</div>", folded(all.size(), noun, names)));
  }

  private static Markup folded(int count, String noun, Markup all) {
    return count <= MOST
        ? all
        : Markup.of(
            "<details><summary>Show the %s</summary>%s</details>",
            PageText.count(count, noun), all);
  }
}
