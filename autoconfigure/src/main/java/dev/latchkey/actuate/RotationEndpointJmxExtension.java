package dev.latchkey.actuate;

import dev.latchkey.key.rotation.KeyAction;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.jmx.annotation.EndpointJmxExtension;

/**
 * JMX extension of the {@link RotationEndpoint} for the action that takes a name of data.
 *
 * @since 0.1
 */
@EndpointJmxExtension(endpoint = RotationEndpoint.class)
public class RotationEndpointJmxExtension {

  private final RotationEndpoint endpoint;

  public RotationEndpointJmxExtension(RotationEndpoint endpoint) {
    this.endpoint = endpoint;
  }

  /**
   * Removes the stored name of data, so that keys can be destroyed without counting that data.
   *
   * @param name the name of the keyset
   * @param data the name of the data, as {@code attention} shows it
   * @return a {@link RotationDescriptor.Performed}; null if the keyset is unknown
   * @throws dev.latchkey.key.rotation.RotationRefusedException unless the name is stored, and this
   *     instance lacks the data
   */
  @WriteOperation
  public @Nullable Object forget(@Selector String name, String data) {
    return endpoint.perform(
        name, KeyAction.FORGET.text(), null, data, null, null, RotationEndpoint.OVER_JMX);
  }
}
