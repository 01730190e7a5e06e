package dev.latchkey.env.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.latchkey.LatchkeyException;
import dev.latchkey.autoconfigure.AutoConfigureLookups;
import dev.latchkey.test.internal.RecordingSecretSource;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.config.EmbeddedValueResolver;
import org.springframework.beans.factory.support.BeanDefinitionBuilder;
import org.springframework.boot.autoconfigure.condition.ConditionalOnExpression;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.support.GenericApplicationContext;

/** Tests that no part of a secret is evaluated as a SpEL expression. */
class ExpressionsTests {

  private final RecordingSecretSource secrets = new RecordingSecretSource();

  @ParameterizedTest
  @ValueSource(
      strings = {
        "1",
        "1+1",
        "'",
        "'+'",
        "}",
        "{",
        "#",
        "#{1}",
        "T(java.lang.Runtime)",
        "systemProperties"
      })
  void refusesSecretInExpression(String secret) {
    secrets.with("secret/db", "password", secret);
    try (ConfigurableApplicationContext context = run(AutoConfigured.class)) {
      EmbeddedValueResolver value = new EmbeddedValueResolver(context.getBeanFactory());

      String quoted = "#{'${app.secret}'}";
      Throwable bare = catchThrowable(() -> value.resolveStringValue("x #{${app.secret}} y"));

      if (secret.contains("'")) {
        assertThat(catchThrowable(() -> value.resolveStringValue(quoted)))
            .isInstanceOf(LatchkeyException.class)
            .hasMessage(
                "A placeholder in the SpEL expression of '#{'${app.secret}'}' resolves to a secret");
      } else {
        assertThat(value.resolveStringValue(quoted)).isEqualTo(secret);
      }
      assertThat(bare).isInstanceOf(LatchkeyException.class);
    }
  }

  @Test
  void refusesAMapOrListUnlessItIsConstantAndTheWholeExpression() {
    List<String> code =
        List.of(
            "{a:T(java.lang.Runtime)}",
            "{{{a:systemProperties}}}",
            "{1+1}",
            "{{a:1}}", // Spring does not count a map in a list as a constant
            "{a:-b}",
            "{a:@environment}",
            "{(a.b):1}",
            "{1,2}.size()",
            "{1}}#{2",
            "{1}}",
            "{a:'x'",
            "{a:~}",
            "'text'");
    code.forEach(it -> secrets.with("secret/db", "f" + code.indexOf(it), it));
    secrets.with("secret/db", "password", "{a:'x'}");
    try (ConfigurableApplicationContext context = run(AutoConfigured.class)) {
      EmbeddedValueResolver value = new EmbeddedValueResolver(context.getBeanFactory());
      Stream<String> expressions =
          Stream.concat(
              code.stream().map(it -> "#{${vault@secret/db#f%s}}".formatted(code.indexOf(it))),
              Stream.of("#{${app.secret}.a}", "#{{${app.secret}}}", "#{${app.secret}"));

      assertThat(expressions)
          .allSatisfy(
              each ->
                  assertThatException()
                      .isThrownBy(() -> value.resolveStringValue(each))
                      .withMessageEndingWith("resolves to a secret")
                      .withNoCause());
      assertThat(value.resolveStringValue("#{${app.secret}}")).isEqualTo("{a=x}");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"true", "1", "yes", "eu-west-1"})
  void evaluatesAnUnrelatedConditionThatLooksLikeASecret(String secret) {
    secrets.with("secret/db", "password", secret);
    LookupApplication application =
        new LookupApplication(secrets, Unrelated.class)
            .with("app.secret", "${vault@secret/db#password}");
    application
        .application()
        .addInitializers(context -> context.getEnvironment().getProperty("app.secret"));

    try (ConfigurableApplicationContext context = application.run()) {
      assertThat(context.getBeanNamesForType(Unrelated.class)).hasSize(1);
    }
  }

  @Test
  void neverEvaluatesRandomSecretInExpression() {
    Random random = new Random(20260103);
    for (int i = 0; i < 500; i++) {
      secrets.with("secret/db", "f" + i, RandomTexts.next(random));
    }
    try (ConfigurableApplicationContext context = run(AutoConfigured.class)) {
      EmbeddedValueResolver value = new EmbeddedValueResolver(context.getBeanFactory());
      for (int i = 0; i < 500; i++) {
        String text = context.getEnvironment().getRequiredProperty("vault@secret/db#f" + i);
        String expression = "#{'${vault@secret/db#f" + i + "}'}";
        assertThat(value.resolveStringValue(expression)).isEqualTo(text);
        if (!text.isEmpty()) {
          assertThatException()
              .as("Secret %s", text)
              .isThrownBy(() -> value.resolveStringValue(expression.replace("'", " ")))
              .isInstanceOf(LatchkeyException.class);
        }
      }
    }
  }

  @Test
  void refusesExactlyTheSecretsThatContainTheirQuote() {
    Random random = new Random(20270103);
    for (int i = 0; i < 200; i++) {
      secrets.with(
          "secret/db", "f" + i, RandomTexts.next(random).replace('@', '\'').replace(':', '"'));
    }
    try (ConfigurableApplicationContext context = run(AutoConfigured.class)) {
      EmbeddedValueResolver value = new EmbeddedValueResolver(context.getBeanFactory());
      for (int i = 0; i < 200; i += 2) {
        String first = "vault@secret/db#f" + i;
        String second = "vault@secret/db#f" + (i + 1);
        String single = context.getEnvironment().getRequiredProperty(first);
        String twice = context.getEnvironment().getRequiredProperty(second);
        String expression = "<#{'it''s ${%s}' + \"${%s}\"}>".formatted(first, second);
        if (single.contains("'") || twice.contains("\"")) {
          assertThatException()
              .isThrownBy(() -> value.resolveStringValue(expression))
              .withMessageEndingWith("resolves to a secret");
        } else {
          assertThat(value.resolveStringValue(expression))
              .isEqualTo("<it's " + single + twice + ">");
        }
      }
    }
  }

  @Test
  void evaluatesExpressionsWithoutSecrets() {
    secrets.with("secret/db", "password", "postgres");
    try (ConfigurableApplicationContext context = run(AutoConfigured.class)) {
      context.getEnvironment().getProperty("app.secret");
      EmbeddedValueResolver value = new EmbeddedValueResolver(context.getBeanFactory());

      assertThat(value.resolveStringValue("#{'jdbc:postgresql:' + (1 + 1)}"))
          .isEqualTo("jdbc:postgresql:2");
      assertThat(value.resolveStringValue("${app.secret} #{null}#{1 + 1}")).isEqualTo("postgres 2");
    }
  }

  @Test
  void evaluatesNothingWhenTextIsTrimmed() {
    secrets.with("secret/db", "password", "  #{1+1}  ");
    try (ConfigurableApplicationContext context = run(Trimming.class)) {
      EmbeddedValueResolver value = new EmbeddedValueResolver(context.getBeanFactory());

      assertThat(value.resolveStringValue("${app.secret}")).isEqualTo("#{1+1}");
    }
  }

  @Test
  void evaluatesNothingWhenSecretIsInBeanDefinition() {
    secrets.with("secret/db", "password", "{1+1}");
    try (ConfigurableApplicationContext context = runWithDefinition("#${app.secret}")) {
      assertThat(context.getBean(Holder.class).text).isEqualTo("#{1+1}");
    }
  }

  @Test
  void refusesSecretInExpressionOfBeanDefinition() {
    secrets.with("secret/db", "password", "'+T(java.lang.Runtime)+'");

    assertThatException()
        .isThrownBy(() -> runWithDefinition("#{'${app.secret}'}"))
        .havingRootCause()
        .isInstanceOf(LatchkeyException.class)
        .withMessage("A placeholder in a SpEL expression resolves to a secret");
  }

  private ConfigurableApplicationContext runWithDefinition(String text) {
    LookupApplication application =
        new LookupApplication(secrets, AutoConfigured.class)
            .with("app.secret", "${vault@secret/db#password}");
    application
        .application()
        .addInitializers(
            (ApplicationContextInitializer<GenericApplicationContext>)
                context ->
                    context.registerBeanDefinition(
                        "holder",
                        BeanDefinitionBuilder.rootBeanDefinition(Holder.class)
                            .addPropertyValue("text", text)
                            .getBeanDefinition()));
    return application.run();
  }

  @Test
  void refusesSecretInConditionalExpression() {
    secrets.with("secret/db", "password", "true");

    assertThatException()
        .isThrownBy(() -> run(Conditional.class))
        .havingRootCause()
        .isInstanceOf(LatchkeyException.class)
        .withMessage("A placeholder in a SpEL expression resolves to a secret");
  }

  @Test
  void resolvesValuesWithoutAutoConfiguration() {
    secrets.with("secret/db", "password", "#{1+1}");
    try (ConfigurableApplicationContext context = run(Plain.class)) {
      EmbeddedValueResolver value = new EmbeddedValueResolver(context.getBeanFactory());

      assertThat(value.resolveStringValue("${app.secret} ${missing}"))
          .isEqualTo("#{1+1} ${missing}");
    }
  }

  private ConfigurableApplicationContext run(Class<?> configuration) {
    return new LookupApplication(secrets, configuration)
        .with("app.secret", "${vault@secret/db#password:}")
        .run();
  }

  @Configuration(proxyBeanMethods = false)
  @AutoConfigureLookups
  static class AutoConfigured {}

  @Configuration(proxyBeanMethods = false)
  static class Plain {}

  @Configuration(proxyBeanMethods = false)
  static class Trimming {

    @Bean
    static org.springframework.context.support.PropertySourcesPlaceholderConfigurer placeholders() {
      var configurer =
          new org.springframework.context.support.PropertySourcesPlaceholderConfigurer();
      configurer.setTrimValues(true);
      return configurer;
    }
  }

  @Configuration(proxyBeanMethods = false)
  @AutoConfigureLookups
  @ConditionalOnExpression("${app.secret}")
  static class Conditional {}

  @Configuration(proxyBeanMethods = false)
  @AutoConfigureLookups
  @ConditionalOnExpression(
      "${odd.flag:true} and ${odd.number:1} == 1 and '${odd.text:yes}' == 'yes'"
          + " and '${odd.region:eu-west-1}' == 'eu-west-1'")
  static class Unrelated {}

  static class Holder {

    String text = "";

    public void setText(String text) {
      this.text = text;
    }
  }
}
