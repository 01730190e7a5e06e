package dev.latchkey.oauth2;

import dev.latchkey.client.RotatingCredentials;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.ResolvableType;
import org.springframework.security.oauth2.client.OAuth2AuthorizationContext;
import org.springframework.security.oauth2.client.OAuth2AuthorizedClient;
import org.springframework.security.oauth2.client.endpoint.OAuth2AuthorizationCodeGrantRequest;
import org.springframework.security.oauth2.client.registration.ClientRegistration;
import org.springframework.security.oauth2.core.OAuth2AuthorizationException;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.web.client.HttpClientErrorException;

/**
 * Makes token requests use the current secret, even for an authorized client that a session has
 * stored with an older one, and repeats a request once if the provider rejects the client.
 *
 * @param <P> type of the provider of a manager of authorized clients
 * @param <C> type of the client that exchanges authorization codes
 */
abstract class TokenRequests<P, C> implements BeanPostProcessor {

  /** The field with a manager's provider, which has a setter but no getter. */
  private static final String PROVIDER = "authorizedClientProvider";

  /** The error codes for a rejected client: from the standard, from Keycloak and from GitHub. */
  private static final Set<String> REJECTIONS =
      Set.of("invalid_client", "unauthorized_client", "incorrect_client_credentials");

  private final Supplier<Registrations> registrations;
  private final ConfigurableListableBeanFactory beans;
  private final Set<Class<?>> managers;
  private final ResolvableType codeClient;

  TokenRequests(ConfigurableListableBeanFactory beans, Class<?> codeClient, Class<?>... managers) {
    this.registrations = SingletonSupplier.of(() -> beans.getBean(Registrations.class));
    this.beans = beans;
    this.managers = Set.of(managers);
    this.codeClient =
        ResolvableType.forClassWithGenerics(codeClient, OAuth2AuthorizationCodeGrantRequest.class);
  }

  abstract P rotatingProvider(P provider);

  abstract C rotatingCodeClient(C client);

  @Nullable RotatingCredentials credentialsOf(ClientRegistration registration) {
    return registrations.get().credentialsOf(registration);
  }

  /** Beans keep their declared types: applications inject managers by their final classes. */
  @Override
  @SuppressWarnings("unchecked")
  public Object postProcessAfterInitialization(Object bean, String name) {
    if (managers.contains(bean.getClass())) {
      DirectFieldAccessor fields = new DirectFieldAccessor(bean);
      P provider = (P) Objects.requireNonNull(fields.getPropertyValue(PROVIDER));
      fields.setPropertyValue(PROVIDER, rotatingProvider(provider));
    }
    return isDeclaredAsCodeClient(bean, name) ? rotatingCodeClient((C) bean) : bean;
  }

  private boolean isDeclaredAsCodeClient(Object bean, String name) {
    if (!codeClient.toClass().isInstance(bean) || !beans.containsBeanDefinition(name)) {
      return false;
    }
    ResolvableType declared = beans.getMergedBeanDefinition(name).getResolvableType();
    return declared.toClass() == codeClient.toClass() && codeClient.isAssignableFrom(declared);
  }

  /**
   * Whether the provider rejected the client. For status 401, the blocking client reports {@code
   * invalid_token_response} with a cause.
   */
  static boolean isRejection(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
        .anyMatch(
            each ->
                each instanceof HttpClientErrorException.Unauthorized
                    || (each instanceof OAuth2AuthorizationException refusal
                        && REJECTIONS.contains(refusal.getError().getErrorCode())));
  }

  static OAuth2AuthorizationContext with(
      OAuth2AuthorizationContext context, ClientRegistration registration) {
    OAuth2AuthorizedClient stored = context.getAuthorizedClient();
    OAuth2AuthorizationContext.Builder builder =
        stored == null
            ? OAuth2AuthorizationContext.withClientRegistration(registration)
            : OAuth2AuthorizationContext.withAuthorizedClient(
                new OAuth2AuthorizedClient(
                    registration,
                    stored.getPrincipalName(),
                    stored.getAccessToken(),
                    stored.getRefreshToken()));
    return builder
        .principal(context.getPrincipal())
        .attributes(attributes -> attributes.putAll(context.getAttributes()))
        .build();
  }

  static OAuth2AuthorizationCodeGrantRequest with(
      OAuth2AuthorizationCodeGrantRequest request, ClientRegistration registration) {
    return new OAuth2AuthorizationCodeGrantRequest(
        registration, request.getAuthorizationExchange());
  }
}
