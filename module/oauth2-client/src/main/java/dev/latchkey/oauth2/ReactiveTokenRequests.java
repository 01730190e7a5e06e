package dev.latchkey.oauth2;

import dev.latchkey.client.ReactiveLogin;
import dev.latchkey.client.RotatingCredentials;
import dev.latchkey.client.UsernamePassword;
import java.util.function.Function;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.security.oauth2.client.AuthorizedClientServiceReactiveOAuth2AuthorizedClientManager;
import org.springframework.security.oauth2.client.ReactiveOAuth2AuthorizedClientProvider;
import org.springframework.security.oauth2.client.endpoint.OAuth2AuthorizationCodeGrantRequest;
import org.springframework.security.oauth2.client.endpoint.ReactiveOAuth2AccessTokenResponseClient;
import org.springframework.security.oauth2.client.registration.ClientRegistration;
import org.springframework.security.oauth2.client.web.DefaultReactiveOAuth2AuthorizedClientManager;
import reactor.core.publisher.Mono;

/** Token requests that never wait on an event loop. */
final class ReactiveTokenRequests
    extends TokenRequests<
        ReactiveOAuth2AuthorizedClientProvider,
        ReactiveOAuth2AccessTokenResponseClient<OAuth2AuthorizationCodeGrantRequest>> {

  ReactiveTokenRequests(ConfigurableListableBeanFactory beans) {
    super(
        beans,
        ReactiveOAuth2AccessTokenResponseClient.class,
        DefaultReactiveOAuth2AuthorizedClientManager.class,
        AuthorizedClientServiceReactiveOAuth2AuthorizedClientManager.class);
  }

  @Override
  ReactiveOAuth2AuthorizedClientProvider rotatingProvider(
      ReactiveOAuth2AuthorizedClientProvider provider) {
    return context ->
        send(context.getClientRegistration(), now -> provider.authorize(with(context, now)));
  }

  @Override
  ReactiveOAuth2AccessTokenResponseClient<OAuth2AuthorizationCodeGrantRequest> rotatingCodeClient(
      ReactiveOAuth2AccessTokenResponseClient<OAuth2AuthorizationCodeGrantRequest> client) {
    return request ->
        send(request.getClientRegistration(), now -> client.getTokenResponse(with(request, now)));
  }

  private <T> Mono<T> send(
      ClientRegistration registration, Function<ClientRegistration, Mono<T>> request) {
    RotatingCredentials credentials = credentialsOf(registration);
    if (credentials == null) {
      return request.apply(registration);
    }
    Function<UsernamePassword, Mono<T>> attempt =
        login -> request.apply(Registrations.with(registration, login));
    return Mono.fromSupplier(credentials::current)
        .flatMap(
            used ->
                attempt
                    .apply(used)
                    .onErrorResume(
                        TokenRequests::isRejection,
                        failure ->
                            ReactiveLogin.afterRejection(credentials, used).flatMap(attempt)));
  }
}
