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
import dev.latchkey.internal.problem.ProblemList;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.key.rotation.internal.column.ColumnStatusSource;
import dev.latchkey.secret.LookupStatus;
import dev.latchkey.secret.rotating.internal.RotatingSecrets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.InvalidEndpointRequestException;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.EnvironmentAware;
import org.springframework.core.env.Environment;
import org.springframework.core.env.StandardEnvironment;

/**
 * Actuator endpoint {@code rotation} that shows keysets, secrets and certificates, and performs
 * actions on them. Access is read-only by default. Over JMX, a refused action results in an
 * exception.
 *
 * @since 0.1
 */
@Endpoint(id = "rotation", defaultAccess = Access.READ_ONLY)
public class RotationEndpoint implements EnvironmentAware {

  static final String OVER_JMX = "an operator over JMX";

  private final RotationOperations operations;

  private volatile Supplier<List<HiddenReference>> hidden = List::of;

  private volatile Environment environment = new StandardEnvironment();

  /**
   * @param problems the problems of all modules
   * @param lookups what properties looked up at startup
   * @param events receives who requested which action, for the audit trail
   */
  public RotationEndpoint(
      ProblemList problems,
      ColumnStatusSource columns,
      RotationService rotation,
      RotatingSecrets secrets,
      RotatingCertificates certificates,
      Supplier<List<LookupStatus>> lookups,
      ApplicationEventPublisher events) {
    this.operations =
        new RotationOperations(problems, columns, rotation, secrets, certificates, lookups, events);
  }

  @Override
  public void setEnvironment(Environment environment) {
    this.environment = environment;
  }

  /** Returns the state of everything that rotates and of lookups, and what requires attention. */
  @ReadOperation(producesFrom = RotationFormat.class)
  public RotationDescriptor rotation() {
    return operations.status(application()).with(hidden.get());
  }

  /** Sets where the endpoint finds the references that other values hide. */
  public void setHiddenReferences(Supplier<List<HiddenReference>> hidden) {
    this.hidden = hidden;
  }

  /**
   * Returns the state of a keyset, secret or certificate: a {@link RotationDescriptor.Keyset}, a
   * {@link SecretDescriptor}, a {@link CertificateDescriptor}, or null if the name is unknown.
   */
  @ReadOperation
  public @Nullable Object named(@Selector String name) {
    return operations.named(name);
  }

  /** The state of everything, as a page for people. */
  String page(Instant now) {
    return operations.page(application(), hidden.get(), new PageText(now, commands()));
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

  private @Nullable String application() {
    return environment.getProperty("spring.application.name");
  }

  /** Why there is no state for a name. */
  LatchkeyException unknown(String name) {
    return operations.unknown(name);
  }

  /**
   * Performs an action on a keyset. The action {@code rotate} on a secret reads it again, and
   * requests a new lease if it is leased. On a certificate, it renews it now.
   *
   * @param action the name of a {@link KeyAction}, or {@code pause}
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
