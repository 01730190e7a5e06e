package dev.latchkey.actuate;

import dev.latchkey.LatchkeyException;
import dev.latchkey.actuate.RotationDescriptor.HiddenReference;
import dev.latchkey.actuate.internal.text.ActionRequest;
import dev.latchkey.actuate.internal.text.Commands;
import dev.latchkey.actuate.internal.text.CurlCommands;
import dev.latchkey.actuate.internal.text.EndpointAddress;
import dev.latchkey.actuate.internal.text.InvalidRequestException;
import dev.latchkey.actuate.internal.text.JarCommands;
import dev.latchkey.actuate.internal.text.PageText;
import dev.latchkey.key.rotation.KeyAction;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.InvalidEndpointRequestException;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.core.env.Environment;

/**
 * Actuator endpoint {@code rotation} that shows keysets, secrets and certificates, and performs
 * actions on them. Access is read-only by default. Over JMX, a refused action results in an
 * exception.
 *
 * @since 0.1
 */
@Endpoint(id = "rotation", defaultAccess = Access.READ_ONLY)
public final class RotationEndpoint {

  static final String OVER_JMX = "an operator over JMX";

  private final RotationOperations operations;
  private final Environment environment;
  private final Supplier<List<HiddenReference>> hidden;
  private final BiFunction<RotationDescriptor, PageText, String> page;

  /**
   * @param hidden finds the references that other values hide
   * @param page draws the status as HTML
   */
  public RotationEndpoint(
      RotationOperations operations,
      Environment environment,
      Supplier<List<HiddenReference>> hidden,
      BiFunction<RotationDescriptor, PageText, String> page) {
    this.operations = operations;
    this.environment = environment;
    this.hidden = hidden;
    this.page = page;
  }

  /** Returns the state of everything that rotates and of lookups, and what requires attention. */
  @ReadOperation(producesFrom = RotationFormat.class)
  public RotationDescriptor rotation() {
    return operations.status(hidden.get());
  }

  /**
   * Returns the state of a keyset, secret or certificate: a {@link RotationDescriptor.Keyset}, a
   * {@link SecretDescriptor}, a {@link CertificateDescriptor}, or null if the name is unknown.
   */
  @ReadOperation
  public @Nullable Object named(@Selector String name) {
    return operations.withHistory(name);
  }

  /** The state of everything, as a page for people. */
  String page(Instant now) {
    return page.apply(rotation(), new PageText(now, commands()));
  }

  /** The steps that destroy a key, or empty if the application does not own such a keyset. */
  Optional<String> destruction(String name) {
    return operations.destruction(name, commands());
  }

  private Commands commands() {
    return CurlCommands.areAllowedIn(environment)
        ? new CurlCommands(EndpointAddress.of(environment).replaceFirst("/destruction/[^/]+$", ""))
        : JarCommands.in(environment);
  }

  /** Why there is no state for a name. */
  LatchkeyException unknown(String name) {
    return operations.unknown(name);
  }

  /**
   * Performs an action on a keyset. The action {@code rotate} on a secret reads it again, and
   * requests a new lease if it is leased. On a certificate, it renews it now.
   *
   * @param action the name of a {@link KeyAction}
   * @param key the id of a key, for actions that require one
   * @param force whether to perform an action that is not allowed yet, unless data could be lost
   * @return a {@link RotationDescriptor.Performed}, a {@link SecretDescriptor.Performed} or a
   *     {@link CertificateDescriptor.Performed}; null if the name is unknown
   * @throws InvalidEndpointRequestException if the action is unknown or does not accept a key
   * @throws dev.latchkey.key.rotation.RotationRefusedException if the action is not allowed, or not
   *     yet
   * @throws dev.latchkey.StoreUnavailableException if the store is unavailable
   */
  @WriteOperation
  public @Nullable Object perform(
      @Selector String name, String action, @Nullable String key, @Nullable Boolean force) {
    return perform(name, action, key, null, force, null, OVER_JMX);
  }

  /**
   * @param data the name of the data to forget
   * @param by who requests the action
   */
  @Nullable Object perform(
      String name,
      String action,
      @Nullable String key,
      @Nullable String data,
      @Nullable Boolean force,
      @Nullable String rate,
      String by) {
    try {
      return operations.perform(
          new ActionRequest(name, action, key, data, Boolean.TRUE.equals(force), by, rate));
    } catch (InvalidRequestException ex) {
      throw new InvalidEndpointRequestException(ex.reason(), ex.reason(), ex);
    }
  }
}
