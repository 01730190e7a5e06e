package dev.latchkey.proof.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/** Starts examples whose class is also a source file of the tests, so that a test can call it. */
public final class Recipes {

  private Recipes() {}

  /** Starts an application with the properties of a page's first example, and keys in memory. */
  public static ConfigurableApplicationContext start(
      String page, Class<?> shown, Class<?> application, String... properties) {
    Example example = Example.firstOf(Page.of(page));
    assertThat(Path.of("src/test/java", shown.getName().replace('.', '/') + ".java"))
        .hasContent("package %s;\n\n%s".formatted(shown.getPackageName(), example.java()));
    return new SpringApplicationBuilder(application)
        .web(WebApplicationType.NONE)
        .properties(example.properties().lines().toArray(String[]::new))
        .properties(
            "latchkey.store.type=memory",
            "spring.autoconfigure.exclude=" + String.join(",", example.unusedAutoConfigurations()))
        .properties(properties)
        .run();
  }
}
