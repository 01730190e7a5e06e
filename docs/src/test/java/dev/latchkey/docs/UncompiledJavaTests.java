package dev.latchkey.docs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.docs.Page.Snippet;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * {@link DocumentationTests} compiles the blocks that are marked as Java, so all Java is marked.
 */
class UncompiledJavaTests {

  private static final Pattern JAVA =
      Pattern.compile(
          String.join(
              "|",
              "(?m)^\\s*@[A-Z]\\w+", // an annotation
              "^\\s*import [\\w. ]+;",
              "^\\s*(\\w+ )*(class|interface|record|enum) [A-Z]\\w*.*\\{",
              "^\\s*([\\w.]+\\.)?[A-Z][a-z]\\w*(<.*>|\\[])? [a-z]\\w*(;|\\(| =)", // a declaration
              "^\\s*(return |(var|byte\\[]) \\w+ = )?(new )?\\w*(\\.\\w+)*\\.?\\w\\(.*[),;]\\s*(//.*)?$"));

  @Test
  void everyJavaSnippetIsInABlockThatIsCompiled() {
    assertThat(Page.all().flatMap(page -> uncompiled(page).stream()))
        .as("write a complete class with its imports, in a block that begins with ```java")
        .isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "    List<Customer> findByEmail(String email); // in the repository",
        "    @RotatingKey(\"orders\")\n    Aead aead;",
        "    dev.latchkey.fields.BlindIndex emails;",
        "    customers.findByEmailIndexIn(emails.of(\"alice@example.com\"))",
        "    byte[] plain = aead.decrypt(stored, id);",
        "    final class StoreTests extends KeysetStoreContract {\n    }",
        "    mvn verify\n\n    import java.util.List;",
        "```\nString text = cipher.decrypt(stored);\n```",
        "```text\nregistry.register(job);\n```"
      })
  void findsJavaThatIsNotMarked(String block) {
    assertThat(uncompiled(page(block))).singleElement().extracting(Snippet::line).isEqualTo(3L);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "    mvn -pl docs -am test \"-Ddocs.write=true\"",
        "    alter table customer alter column iban type varchar(400);",
        "    listener \"tcp\" {\n    }",
        "    max(max-staleness + drain, backup-interval) + clock-skew",
        "    Cannot write ID 42 of the rows of customer.iban: too long (SQL state 22001); left unchanged",
        "```java\nclass Shop {\n\n    Aead aead;\n}\n```"
      })
  void acceptsOtherCodeAndMarkedJava(String block) {
    assertThat(uncompiled(page(block))).isEmpty();
  }

  @Test
  void compilesJavaInAnItemOfAList() {
    Page page = page("1. Write:\n\n    ```java\n    class Shop {}\n    ```");

    assertThat(page.snippets("java")).map(Snippet::text).containsExactly("class Shop {}\n");
    assertThat(uncompiled(page)).isEmpty();
  }

  private static Page page(String block) {
    return new Page(Page.DOCS.resolve("page.md"), "Text:\n\n" + block + "\n\nMore text.\n");
  }

  private static List<Snippet> uncompiled(Page page) {
    return page.plainCode().filter(code -> JAVA.matcher(code.text()).find()).toList();
  }
}
