package dev.latchkey.mail;

import dev.latchkey.client.RotatingCredentials;
import dev.latchkey.client.UsernamePassword;
import jakarta.mail.AuthenticationFailedException;
import jakarta.mail.MessagingException;
import jakarta.mail.Transport;
import org.springframework.mail.javamail.JavaMailSenderImpl;

/**
 * A mail sender that logs in with one version of its secret on each connection. It is not final, so
 * that Spring can proxy it.
 */
class RotatingMailSender extends JavaMailSenderImpl {

  private final RotatingCredentials credentials;

  RotatingMailSender(JavaMailSenderImpl original, RotatingCredentials credentials) {
    this.credentials = credentials;
    setJavaMailProperties(original.getJavaMailProperties());
    setSession(original.getSession()); // it may be from JNDI
    setProtocol(original.getProtocol());
    setHost(original.getHost());
    setPort(original.getPort());
    setDefaultEncoding(original.getDefaultEncoding());
    setDefaultFileTypeMap(original.getDefaultFileTypeMap());
  }

  /** Returns the current username, which applications use as the sender's address. */
  @Override
  public String getUsername() {
    return credentials.current().username();
  }

  @Override
  protected Transport connectTransport() throws MessagingException {
    return credentials.login(this::connect, AuthenticationFailedException.class::isInstance);
  }

  private Transport connect(UsernamePassword used) throws MessagingException {
    Transport transport = getTransport(getSession());
    transport.connect(getHost(), getPort(), used.username(), used.password());
    return transport;
  }
}
