package dev.latchkey.actuate;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.google.gson.annotations.JsonAdapter;
import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.ValueTooLargeException;
import dev.latchkey.WriteConflictException;
import dev.latchkey.actuate.internal.text.ActionRequest;
import dev.latchkey.key.rotation.RotationRefusedException;
import java.security.Principal;
import java.time.Clock;
import java.time.Instant;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.InvalidEndpointRequestException;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.endpoint.web.annotation.EndpointWebExtension;

/**
 * Web extension of the {@link RotationEndpoint} that maps refused actions to HTTP status codes.
 *
 * @since 0.1
 */
@EndpointWebExtension(endpoint = RotationEndpoint.class)
public final class RotationEndpointWebExtension {

  private static final String POLICIES = "policies";

  private final RotationEndpoint endpoint;
  private final Supplier<Map<String, String>> policies;
  private final Clock clock;

  /**
   * @param policies the policies of the application, by the name of their holder
   * @param clock the clock by which keys and secrets rotate
   */
  public RotationEndpointWebExtension(
      RotationEndpoint endpoint, Supplier<Map<String, String>> policies, Clock clock) {
    this.endpoint = endpoint;
    this.policies = policies;
    this.clock = clock;
  }

  /** Returns the state of everything: to a browser as a page, to all others as JSON. */
  @ReadOperation(producesFrom = RotationFormat.class)
  public WebEndpointResponse<?> rotation(RotationFormat format) {

    return new WebEndpointResponse<>(
        format == RotationFormat.PAGE ? endpoint.page(clock.instant()) : endpoint.rotation(),
        format);
  }

  /**
   * Returns the policy for a holder at {@code policies/<holder>}, with the application's own names,
   * as accepted by {@code vault policy write}. Responds with 404 and the holders if there is none,
   * and with 409 and the reason if the configuration is invalid. At {@code destruction/<keyset>},
   * it returns the steps that destroy a key.
   */
  @ReadOperation(produces = "text/plain")
  public WebEndpointResponse<String> policy(@Selector String section, @Selector String holder) {
    if (section.equals("destruction")) {
      return destruction(holder);
    }
    Map<String, String> texts;
    try {
      texts = policies.get();
    } catch (LatchkeyException ex) {
      return new WebEndpointResponse<>(
          "The policies cannot be determined: %s. %s\n".formatted(ex.getMessage(), ex.action()),
          ex instanceof StoreUnavailableException ? 503 : 409);
    }
    String text = section.equals(POLICIES) ? texts.get(holder) : null;
    return text != null
        ? new WebEndpointResponse<>(text)
        : new WebEndpointResponse<>(
            texts.isEmpty()
                ? "The store has no policies.\n"
                : "There are these policies: policies/%s.\n"
                    .formatted(String.join(", policies/", new TreeSet<>(texts.keySet()))),
            WebEndpointResponse.STATUS_NOT_FOUND);
  }

  private WebEndpointResponse<String> destruction(String keyset) {
    return endpoint
        .destruction(keyset)
        .map(WebEndpointResponse::new)
        .orElseGet(
            () ->
                new WebEndpointResponse<>(
                    "The application does not own a keyset with this name.\n",
                    WebEndpointResponse.STATUS_NOT_FOUND));
  }

  /**
   * Returns the state of a keyset or secret. Responds with 404 and the nearest name if the name is
   * unknown.
   */
  @ReadOperation
  public WebEndpointResponse<?> named(@Selector String name) {
    Object found = endpoint.named(name);
    return found != null ? new WebEndpointResponse<>(found) : unknown(name);
  }

  private WebEndpointResponse<Refusal> unknown(String name) {
    LatchkeyException unknown = endpoint.unknown(name);
    return refusal(
        WebEndpointResponse.STATUS_NOT_FOUND, unknown.getMessage(), unknown.action(), null);
  }

  /**
   * Performs an action on a keyset or secret. Responds with 200 and the result; 202 and the
   * commands if an operator must complete the action; 400 for an unknown action; 404 for an unknown
   * name; 409 if the action is not allowed, not yet, or makes the document too large for the store;
   * 503 if the store is unavailable; 502 if the store refuses the request.
   */
  @WriteOperation
  public WebEndpointResponse<?> perform(
      @Selector String name,
      @Nullable String action,
      @Nullable String key,
      @Nullable String data,
      @Nullable Boolean force,
      @Nullable String rate,
      SecurityContext security) {
    if (action == null) { // Spring Boot's response would not say what is missing
      return refusal(400, "\"action\" is missing: expected " + ActionRequest.ACTIONS, null, null);
    }
    try {
      Object performed = endpoint.perform(name, action, key, data, force, rate, user(security));
      if (performed == null) {
        return unknown(name);
      }
      boolean open = performed instanceof RotationDescriptor.Performed it && it.isOpen(key);
      return new WebEndpointResponse<>(performed, open ? 202 : 200);
    } catch (InvalidEndpointRequestException ex) {
      return refusal(400, ex.getReason(), null, null);
    } catch (RotationRefusedException ex) {
      return refusal(409, ex.getMessage(), ex.action(), ex.allowedFrom());
    } catch (WriteConflictException | ValueTooLargeException ex) {
      return refusal(409, ex.getMessage(), ex.action(), null);
    } catch (StoreUnavailableException ex) {
      return refusal(503, ex.getMessage(), ex.action(), null);
    } catch (LatchkeyException ex) {
      return refusal(502, ex.getMessage(), ex.action(), null);
    }
  }

  private static String user(SecurityContext security) {
    Principal user = security.getPrincipal();
    return user == null ? "anonymous" : user.getName();
  }

  private static WebEndpointResponse<Refusal> refusal(
      int status, @Nullable String error, @Nullable String fix, @Nullable Instant allowedFrom) {
    return new WebEndpointResponse<>(new Refusal(error, fix, allowedFrom), status);
  }

  /**
   * Response to a refused action.
   *
   * @param error why the action was refused
   * @param fix how to resolve it
   * @param allowedFrom time from which the action is allowed, by the store's clock
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @JsonAdapter(GsonForm.class)
  public record Refusal(
      @Nullable String error, @Nullable String fix, @Nullable Instant allowedFrom) {}
}
