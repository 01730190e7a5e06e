package dev.latchkey.rabbitmq;

import dev.latchkey.client.RotatingCredentials;
import org.jspecify.annotations.Nullable;
import org.springframework.amqp.rabbit.connection.Connection;
import org.springframework.amqp.rabbit.connection.ConnectionListener;

/**
 * Reports the logins of a separate publisher connection, which a template opens without {@link
 * RotatingConnectionFactory}.
 */
record PublisherLogins(RotatingCredentials credentials) implements ConnectionListener {

  @Override
  public void onCreate(@Nullable Connection connection) {

    credentials.accept(credentials.current());
  }

  @Override
  public void onFailed(Exception failure) {
    if (BrokerErrors.rejectsLogin(failure)) {

      credentials.reject(credentials.current());
    }
  }
}
