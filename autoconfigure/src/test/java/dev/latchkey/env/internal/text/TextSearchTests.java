package dev.latchkey.env.internal.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class TextSearchTests {

  private final Random random = new Random(3);

  @Test
  void findsWhatTryingEachWordFinds() {
    TextSearch search = new TextSearch();
    Set<String> words = new HashSet<>();
    Set<Boolean> outcomes = new HashSet<>();
    for (int step = 0; step < 2000; step++) {
      String word = words.size() < 12 ? text(2 + random.nextInt(5)) : words.iterator().next();
      if (words.add(word)) {
        search.add(word);
      } else {
        words.remove(word);
        search.remove(word);
      }
      String text = text(random.nextInt(12));
      int shortest = random.nextInt(7);
      boolean expected =
          words.stream().anyMatch(it -> it.length() >= shortest && text.contains(it));

      assertThat(search.findsIn(text, it -> it.length() >= shortest)).as(text).isEqualTo(expected);
      outcomes.add(expected);
    }
    assertThat(outcomes).hasSize(2);
  }

  private String text(int length) {
    StringBuilder text = new StringBuilder();
    random.ints(length, 0, 3).forEach(each -> text.append("ab€".charAt(each)));
    return text.toString();
  }
}
