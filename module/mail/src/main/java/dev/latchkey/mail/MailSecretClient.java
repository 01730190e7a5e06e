package dev.latchkey.mail;

import dev.latchkey.LatchkeyException;
import dev.latchkey.client.ReplacingSecretClient;
import dev.latchkey.client.RotatingCredentials;
import dev.latchkey.client.internal.OwnCredentials;
import dev.latchkey.client.login.internal.BootLogin;
import org.springframework.core.env.Environment;
import org.springframework.mail.MailSender;
import org.springframework.mail.javamail.JavaMailSenderImpl;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/** Replaces mail senders: the setters of a running one could mix the fields of two versions. */
final class MailSecretClient implements BootLogin, ReplacingSecretClient<MailSender> {

  private final Environment environment;

  MailSecretClient(Environment environment) {
    this.environment = environment;
  }

  @Override
  public String bootPrefix() {
    return "spring.mail";
  }

  @Override
  public String prefix() {
    return "latchkey.mail";
  }

  @Override
  public String namedPrefix() {
    return "latchkey.mail.senders";
  }

  @Override
  public Class<MailSender> type() {
    return MailSender.class;
  }

  @Override
  public MailSender replace(MailSender sender, String bean, RotatingCredentials credentials) {
    // a copy would lose what a subclass overrides
    if (!(sender instanceof JavaMailSenderImpl original)
        || sender.getClass() != JavaMailSenderImpl.class) {
      throw new LatchkeyException(
          "%s: the mail sender '%s' is not a plain JavaMailSenderImpl but a %s"
              .formatted(credentials, bean, ClassUtils.getUserClass(sender).getName()),
          ("Let Spring Boot create the bean. To keep yours, log in with"
                  + " RotatingCredentials.login in its connectTransport(), and remove %s.")
              .formatted(credentials.property("secret")));
    }
    if (StringUtils.hasText(original.getPassword())) {
      throw OwnCredentials.password(
          credentials, "the mail sender '%s'".formatted(bean), environment);
    }
    RotatingCredentials own =
        StringUtils.hasText(original.getUsername())
            ? credentials.withDefaultUsername(original.getUsername())
            : credentials;
    own.current().username();
    return new RotatingMailSender(original, own);
  }
}
