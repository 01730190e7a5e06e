package dev.latchkey.actuate.internal.page;

import dev.latchkey.actuate.internal.text.Markup;
import dev.latchkey.actuate.internal.text.PageText;
import dev.latchkey.internal.problem.Request;
import dev.latchkey.internal.problem.Text;
import dev.latchkey.key.rotation.internal.column.ColumnStatus;
import dev.latchkey.key.rotation.internal.column.ColumnStatus.Count;
import dev.latchkey.key.rotation.internal.column.ColumnStatus.Mode;
import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The unfinished columns of a keyset on the page, each with its mode, its plaintext rows and its
 * next step.
 *
 * @param precedesRun whether a run has changed rows since a count of that time
 */
record ColumnRows(String keyset, PageText text, Predicate<Instant> precedesRun) {

  Markup draw(List<ColumnStatus> columns) {
    return columns.isEmpty()
        ? Markup.NONE
        : Markup.of("<ul>\n%s</ul>", Markup.join(columns.stream().map(this::column).toList()));
  }

  private Markup column(ColumnStatus column) {
    Request request = column.request();
    String converter = column.converter();
    String plain = converter == null ? "plaintext" : "the text of " + converter;
    return Markup.of(
        """
        <li class="column"><div>%s <span class="tag %s">%s</span></div>
        <div>%s%s%s</div></li>
        """,
        column.data(),
        column.mode() == Mode.REFUSE ? "active" : "plaintext",
        switch (column.mode()) {
          case WRITE -> "WRITE: writes " + plain;
          case ACCEPT -> "ACCEPT: still accepts " + plain;
          case REFUSE -> "REFUSE: refuses " + plain;
        },
        plaintext(
            converter == null ? "Plaintext rows" : "Rows written by " + converter,
            column.plaintext()),
        text.advice(keyset, column.nextStep()),
        request == null
            ? Markup.NONE
            : Markup.of("<div class=\"action\">%s</div>", text.request(keyset, request)));
  }

  private Markup plaintext(String rows, @Nullable Count count) {
    if (count == null) {
      return Markup.of("<div class=\"soft\">%s not counted on this instance</div>", rows);
    }
    return Markup.of(
        "<div><div class=\"step\">%s: <b>%s</b>%s</div> <div class=\"step soft\">counted %s%s%s</div></div>",
        rows,
        Text.number(count.rows()),
        count.complete() ? "" : " or more",
        text.time(count.countedAt()),
        precedesRun.test(count.countedAt()) ? ", before the run" : "",
        count.complete() ? "" : ", not in all rows");
  }
}
