package dev.latchkey.actuate;

import dev.latchkey.key.rotation.KeyAction;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.jmx.annotation.EndpointJmxExtension;

/**
 * Adds the action {@code forget} to the {@link RotationEndpoint} over JMX.
 *
 * @since 0.1
 */
@EndpointJmxExtension(endpoint = RotationEndpoint.class)
public final class RotationEndpointJmxExtension {

  private final RotationEndpoint endpoint;

  public RotationEndpointJmxExtension(RotationEndpoint endpoint) {
    this.endpoint = endpoint;
  }

  /**
   * Removes data, such as a dropped column, from the keyset's stored list of what it encrypts. Keys
   * can then be destroyed without a check that this data no longer needs them.
   *
   * @param name the name of the keyset
   * @param data the name of the data, as {@code attention} shows it
   * @return a {@link RotationDescriptor.Performed}; null if the keyset is unknown
   * @throws dev.latchkey.key.rotation.RotationRefusedException if the data is not in that list, or
   *     if this instance still declares the data
   */
  @WriteOperation
  public @Nullable Object forget(@Selector String name, String data) {
    return endpoint.perform(
        name, KeyAction.FORGET.text(), null, data, null, null, RotationEndpoint.OVER_JMX);
  }
}
