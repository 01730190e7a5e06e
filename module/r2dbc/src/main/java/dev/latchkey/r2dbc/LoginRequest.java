package dev.latchkey.r2dbc;

import io.r2dbc.spi.Connection;
import io.r2dbc.spi.ConnectionFactory;
import reactor.core.publisher.Mono;
import reactor.util.context.ContextView;

/**
 * What a pool asks of a {@link RotatingConnectionFactory}. It is passed in the subscriber's
 * context, since decorators may be between the two.
 *
 * @param mayFallBack whether replaced credentials may be used if the current ones are rejected
 * @param usedCurrent called if the login has succeeded with the current credentials
 */
record LoginRequest(boolean mayFallBack, Runnable usedCurrent) {

  static LoginRequest in(ContextView context) {
    return context
        .<LoginRequest>getOrEmpty(LoginRequest.class)
        .orElseGet(() -> new LoginRequest(/* mayFallBack= */ true, () -> {}));
  }

  Mono<Connection> sendTo(ConnectionFactory factory) {
    return Mono.<Connection>from(factory.create())
        .contextWrite(context -> context.put(LoginRequest.class, this));
  }
}
