package dev.latchkey.actuate.internal.page;

import dev.latchkey.actuate.internal.text.Markup;
import dev.latchkey.internal.problem.Problem;
import java.util.List;
import java.util.Optional;
import org.springframework.util.StringUtils;

/**
 * Draws the rows of the page's tables. Each cell reads as a phrase without the heading of its
 * column, which a phone and a screen reader do not get.
 */
final class PageRow {

  private PageRow() {}

  /** Draws a table whose title is the heading of its first column; nothing without rows. */
  static Markup table(String title, List<Markup> rows, String... columns) {
    return rows.isEmpty()
        ? Markup.NONE
        : Markup.of(
            "<section class=\"table\">\n<div class=\"head\"><h2>%s (%s)</h2>%s</div>\n<ul>\n%s</ul>\n</section>\n",
            title,
            rows.size(),
            Markup.each("<span class=\"soft\" aria-hidden=\"true\">%s</span>", List.of(columns)),
            Markup.join(rows));
  }

  /** Draws a row that opens to its inside. Chromium would leave an hgroup out of its name. */
  static Markup of(String name, String detail, List<Markup> cells, Markup inside, boolean isOpen) {
    return Markup.of(
        "<li><details class=\"row\"%s><summary><div class=\"name\"><h3>%s</h3><p>%s</p></div>%s</summary>\n<div class=\"inside\">%s</div></details></li>\n",
        isOpen ? " open" : "", name, detail, Markup.join(cells), inside);
  }

  /** Draws a row that has nothing more to show. */
  static Markup line(String name, Markup... cells) {
    return Markup.of("<li class=\"line\"><h3>%s</h3>%s</li>\n", name, Markup.join(List.of(cells)));
  }

  /** Draws a phrase, with a smaller line for each note. */
  static Markup cell(Object phrase, Object... notes) {
    return Markup.of(
        " <span>%s%s</span>", phrase, Markup.each(" <small>%s</small>", List.of(notes)));
  }

  static Markup colored(String type, Object phrase) {
    return Markup.of("<span class=\"%s\">%s</span>", type, phrase);
  }

  /**
   * Draws the severity of a row's most urgent problem.
   *
   * @param isCurrent whether the last refresh has succeeded. An outage is one problem without a
   *     subject, and must not leave the rows at OK
   */
  static Markup state(Optional<Problem> worst, boolean isCurrent, List<?> notes) {
    return cell(
        worst
            .map(it -> it.severity().text())
            .map(it -> colored("state " + it, StringUtils.capitalize(it)))
            .orElse(
                isCurrent ? colored("state ok", "OK") : colored("state disabled", "Not refreshed")),
        notes.toArray());
  }

  /** Draws the severity and the kind of a row's most urgent problem. */
  static Markup state(Optional<Problem> worst, boolean isCurrent) {
    return state(worst, isCurrent, worst.map(it -> it.kind().name()).stream().toList());
  }
}
