package dev.latchkey.security;

import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.security.oauth2.jwt.ReactiveJwtDecoder;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Creates the reactive counterparts of {@link SecurityBeans}, by the name of the keyset. */
final class ReactiveSecurityBeans {

  private final SecurityBeans beans;

  ReactiveSecurityBeans(SecurityBeans beans) {
    this.beans = beans;
  }

  ReactiveJwtDecoder decoder(String keyset) {
    return adapt(beans.decoder(keyset));
  }

  /** Leaves the event loop, since a token with an unknown key waits for a refresh of the keyset. */
  static ReactiveJwtDecoder adapt(JwtDecoder decoder) {
    return token ->
        Mono.fromCallable(() -> decoder.decode(token)).subscribeOn(Schedulers.boundedElastic());
  }
}
