package dev.latchkey.rabbitmq;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.AuthenticationFailureException;
import com.rabbitmq.client.ShutdownSignalException;
import dev.latchkey.internal.Causes;
import java.util.regex.Pattern;
import org.springframework.amqp.AmqpAuthenticationException;

/** Recognizes the broker's errors for credentials that are no longer valid. */
final class BrokerErrors {

  /**
   * The error for a user without access to a virtual host. If a limit of connections is the reason,
   * the text ends with it.
   */
  private static final Pattern NO_PERMISSION =
      Pattern.compile("NOT_ALLOWED - access to vhost '.*' refused for user '.*'");

  private BrokerErrors() {}

  /** A virtual host that was created again has none of its former permissions. */
  static boolean rejectsLogin(Exception failure) {
    return Causes.of(failure)
        .anyMatch(
            each ->
                switch (each) {
                  case AmqpAuthenticationException _, AuthenticationFailureException _ -> true;
                  case ShutdownSignalException signal ->
                      signal.getReason() instanceof AMQP.Connection.Close close
                          && NO_PERMISSION.matcher(close.getReplyText()).matches();
                  default -> false;
                });
  }
}
