package dev.latchkey.mail;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.LatchkeyException;
import dev.latchkey.autoconfigure.LookupAutoConfiguration;
import dev.latchkey.test.internal.Inherited;
import jakarta.mail.Session;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.mail.javamail.JavaMailSender;
import org.springframework.mail.javamail.JavaMailSenderImpl;

/** What the application gets, and what a user sees when the secret cannot be used. */
class MailSecretTests {

  private final MailApplication application = new MailApplication();
  private final ApplicationContextRunner runner = application.runner();

  @BeforeEach
  void writeSecret() {
    application.write(Map.of("username", "shop", "password", "first"));
  }

  @Test
  void keepsSpringBootsSettings() {
    runner
        .withPropertyValues(
            "spring.mail.port=2525",
            "spring.mail.protocol=smtps",
            "spring.mail.default-encoding=ISO-8859-1",
            "spring.mail.ssl.enabled=true",
            "spring.mail.properties.mail.smtps.timeout=700")
        .run(
            context -> {
              JavaMailSenderImpl sender = context.getBean(JavaMailSenderImpl.class);
              assertThat(sender.getHost()).isEqualTo("127.0.0.1");
              assertThat(sender.getPort()).isEqualTo(2525);
              assertThat(sender.getProtocol()).isEqualTo("smtps");
              assertThat(sender.getDefaultEncoding()).isEqualTo("ISO-8859-1");
              assertThat(sender.getJavaMailProperties())
                  .containsEntry("mail.smtps.ssl.enable", "true");
              assertThat(sender.getSession().getProperty("mail.smtps.timeout")).isEqualTo("700");
              assertThat(sender.getUsername()).isEqualTo("shop");
              assertThat(sender.getPassword()).isNull();
            });
  }

  @Test
  void keepsTheSessionOfTheApplicationsOwnSender() {
    Session session = Session.getInstance(new Properties());
    JavaMailSenderImpl own = new JavaMailSenderImpl();
    own.setSession(session);
    runner
        .withBean(JavaMailSender.class, () -> own)
        .run(
            context -> {
              JavaMailSenderImpl sender = context.getBean(JavaMailSenderImpl.class);
              assertThat(sender.getSession()).isSameAs(session);
              assertThat(sender.getUsername()).isEqualTo("shop");
            });
  }

  @Test
  void usesSpringBootsUsernameWhenTheSecretHasNone() {
    application.write(Map.of("password", "first"));
    runner
        .withPropertyValues("spring.mail.username=apikey")
        .run(
            context ->
                assertThat(context.getBean(JavaMailSenderImpl.class).getUsername())
                    .isEqualTo("apikey"));
  }

  @Test
  void connectsOnlyTheSenderThatIsNamed() {
    withTwoSenders()
        .withPropertyValues("latchkey.mail.secret=", "latchkey.mail.senders.news.secret=smtp")
        .run(
            context -> {
              assertThat(context.getBean("news", JavaMailSenderImpl.class).getUsername())
                  .isEqualTo("shop");
              assertThat(context.getBean("orders", JavaMailSenderImpl.class).getUsername())
                  .isNull();
            });
  }

  @Test
  void failsWhenNoneOfSeveralSendersIsPrimary() {
    fails(withTwoSenders(), "none is primary: orders, news", "latchkey.mail.senders.orders.secret");
  }

  @Test
  void replacesAnInheritedPassword() {
    runner
        .withConfiguration(AutoConfigurations.of(LookupAutoConfiguration.class))
        .withPropertyValues("latchkey.store.type=memory")
        .withInitializer(Inherited.properties("spring.mail.password=" + Inherited.ABSENT))
        .run(
            context ->
                assertThat(context.getBean(JavaMailSenderImpl.class).getUsername())
                    .isEqualTo("shop"));
  }

  @Test
  void keepsAnInheritedPasswordOnlyInTheSenderWithoutASecret() {
    runner
        .withUserConfiguration(SharingSenders.class)
        .withInitializer(Inherited.properties("spring.mail.password=inherited"))
        .run(
            context -> {
              assertThat(context.getBean("news", JavaMailSenderImpl.class).getPassword())
                  .isEqualTo("inherited");
              assertThat(context.getBean(JavaMailSenderImpl.class).getUsername()).isEqualTo("shop");
            });
  }

  @Test
  void refusesASenderThatInheritsAPasswordBelowItsOwnPrefix() {
    ApplicationContextRunner own =
        runner
            .withUserConfiguration(NewsSender.class)
            .withInitializer(Inherited.properties("app.news.host=a", "app.news.password=dev"));

    fails(own, "the mail sender 'news' also has a password of its own", "to an empty value in");
    own.withPropertyValues("app.news.password=")
        .run(
            context ->
                assertThat(context.getBean(JavaMailSenderImpl.class).getUsername())
                    .isEqualTo("shop"));
  }

  @Test
  void failsWhenThereIsNoUsername() {
    application.write(Map.of("password", "first"));
    fails(runner, "the secret has no field 'username'", "latchkey.mail.username-field");
  }

  @Test
  void failsWhenTheSenderIsASubclass() {
    fails(
        runner.withBean("own", JavaMailSender.class, () -> new JavaMailSenderImpl() {}),
        "the mail sender 'own' is not a plain JavaMailSenderImpl",
        "connectTransport()");
  }

  @Test
  void failsWhenTheLibraryIsMissing() {
    fails(
        runner.withClassLoader(new FilteredClassLoader("jakarta.mail")),
        "no client uses it",
        "spring-boot-starter-mail");
  }

  @Test
  void leavesTheSenderAloneWhenThePropertyNamesNoSecret() {
    runner
        .withPropertyValues("latchkey.mail.secret=", "spring.mail.password=local")
        .run(
            context ->
                assertThat(context.getBean(JavaMailSender.class))
                    .isExactlyInstanceOf(JavaMailSenderImpl.class));
  }

  private ApplicationContextRunner withTwoSenders() {
    return runner
        .withBean("orders", JavaMailSender.class, JavaMailSenderImpl::new)
        .withBean("news", JavaMailSender.class, JavaMailSenderImpl::new);
  }

  private static void fails(ApplicationContextRunner runner, String message, String action) {
    runner.run(
        context -> {
          assertThat(context).hasFailed();
          assertThat(NestedExceptionUtils.getMostSpecificCause(context.getStartupFailure()))
              .hasMessageStartingWith("latchkey.mail.secret=smtp")
              .hasMessageContaining(message)
              .isInstanceOfSatisfying(
                  LatchkeyException.class,
                  failure -> assertThat(failure.action()).contains(action));
        });
  }

  @Configuration(proxyBeanMethods = false)
  @EnableConfigurationProperties
  static class SharingSenders {

    @Bean
    @ConfigurationProperties("spring.mail")
    JavaMailSenderImpl orders() {
      return new JavaMailSenderImpl();
    }

    @Bean(defaultCandidate = false)
    @ConfigurationProperties("spring.mail")
    JavaMailSenderImpl news() {
      return new JavaMailSenderImpl();
    }
  }

  @Configuration(proxyBeanMethods = false)
  @EnableConfigurationProperties
  static class NewsSender {

    @Bean
    @ConfigurationProperties("app.news")
    JavaMailSenderImpl news() {
      return new JavaMailSenderImpl();
    }
  }
}
