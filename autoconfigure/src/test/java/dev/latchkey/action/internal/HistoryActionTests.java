package dev.latchkey.action.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.action.internal.Shop.Result;
import dev.latchkey.key.KeysetId;
import dev.latchkey.secret.SecretSource;
import dev.latchkey.secret.SecretValue;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

final class HistoryActionTests {

  private final Shop shop = new Shop();

  @TempDir Path directory;

  @Test
  void showsEachRequesterInTheTextTheJsonAndThePage() {
    long key = shop.deploy();
    shop.act("action=rotate", "keyset=orders", "actor=alice");
    shop.act("action=schedule-destroy", "keyset=orders", "key=" + key, "actor=<bob>");
    Path page = directory.resolve("status.html");

    Result text = shop.act("action=status", "keyset=orders", "page=" + page);
    JsonNode json = shop.act("action=status", "keyset=orders", "format=json").json();

    assertThat(text.out())
        .containsPattern("UTC +%s +active +the first startup\n".formatted(key))
        .containsPattern("UTC +%s +retired +alice \\(".formatted(key))
        .containsPattern("UTC +%s +scheduled for destruction +<bob> \\(".formatted(key))
        .doesNotContain("not recorded");
    JsonNode last = json.at("/history/changes/5");
    assertThat(last.path("key").asString()).isEqualTo("" + key);
    assertThat(last.path("state").asString()).isEqualTo("DESTROY_SCHEDULED");
    assertThat(last.path("by").asString()).startsWith("<bob> (");
    assertThat(last.path("at")).isEqualTo(json.at("/keys/0/times/destroy-scheduled"));
    assertThat(page).content().contains("alice (", "&lt;bob&gt; (").doesNotContain("<bob>");
    assertThat(shop.act("action=status").out()).doesNotContain("alice", "history");
  }

  @Test
  void rotatesAndStaysOkWhenTheHistoryCannotBeWritten() {
    long key = shop.deploy();
    shop.denied = "orders.history";

    assertThat(shop.act("action=rotate", "keyset=orders", "actor=alice").code()).isZero();
    Result status = shop.act("action=status", "keyset=orders");

    assertThat(status.code()).isZero();
    assertThat(status.out())
        .containsPattern("%s +retired +not recorded\n".formatted(key))
        .contains("if the history could not be written");
    JsonNode all = shop.act("action=status", "format=json").json();
    assertThat(all.path("status").asString()).isEqualTo("ok");
  }

  @Test
  void showsAnEditedHistoryAsText() {
    long key = shop.deploy();
    KeysetId history = new KeysetId("shop", "orders").companion("history");
    shop.documents.save(
        history,
        """
        {"format":1,"changes":[
          {"at":%1$d,"key":"%3$d","s":"RETIRED","by":"<i>%%s</i>"},
          {"at":%2$d,"key":"%3$d","s":"DISABLED","by":"eve\\n\\u001b[2J"}]}
        """
            .formatted(Long.MIN_VALUE, Long.MAX_VALUE, key),
        shop.documents.load(history).orElseThrow().generation());
    Path page = directory.resolve("status.html");

    Result status = shop.act("action=status", "keyset=orders", "page=" + page);

    assertThat(status.code()).isZero();
    assertThat(status.out()).contains("<i>%s</i>", "eve<U+000A><U+001B>[2J");
    assertThat(page).content().contains("&lt;i&gt;%s").doesNotContain("<i>%s", "<U+");
  }

  @Test
  void showsAnImportedSecretAsImportedAfterItsPropertyIsRemoved() {
    List<String> importing =
        List.of(
            "legacy.secret=a-secret-of-more-than-thirty-two-characters!",
            "latchkey.keysets.sessions.import-from=property:legacy.secret");
    shop.properties.add("latchkey.keysets.sessions.template=JWT_HS256");
    shop.properties.addAll(importing);
    shop.deploy();
    shop.properties.removeAll(importing);
    Path page = directory.resolve("status.html");

    Result status = shop.act("action=status", "keyset=sessions", "page=" + page);

    assertThat(status.out())
        .containsPattern("active +an import\n")
        .containsPattern("next +the first startup\n");
    assertThat(page)
        .content()
        .containsOnlyOnce("<span class=\"tag\">imported</span>")
        .containsOnlyOnce("<span class=\"step\">imported <time");
  }

  @Test
  void showsWhenALookedUpSecretLastChanged() {
    Instant changed = Instant.parse("2025-03-04T05:06:07Z");
    shop.source =
        new SecretSource() {
          @Override
          public Optional<SecretValue> read(String path, @Nullable String version) {
            return Optional.of(SecretValue.keyValue(path, Map.of("key", "k-1"), 3, changed, true));
          }

          @Override
          public String description() {
            return "store of the test";
          }
        };
    shop.properties.add("shop.api-key=${vault@secret/shop#key}");
    shop.deploy();
    Path page = directory.resolve("status.html");

    assertThat(shop.act("action=status", "page=" + page).out())
        .contains("version 3, changed 4 Mar 2025 05:06 UTC");
    assertThat(page).content().contains("changed <time datetime=\"" + changed);
    assertThat(
            shop.act("action=status", "format=json").json().at("/lookups/0/changedAt").asString())
        .isEqualTo(changed.toString());
  }
}
