package dev.latchkey.env.internal.raw;

import dev.latchkey.LatchkeyException;
import dev.latchkey.env.internal.text.MisplacedContent;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.boot.context.properties.bind.validation.BindValidationException;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.io.Resource;
import org.springframework.validation.FieldError;
import org.springframework.validation.ObjectError;

/**
 * Reports a secret that does not fit its property without its text, which the errors of conversion
 * and validation include.
 */
public final class SecretBindHandler extends AbstractBindHandler {

  private final SecretProperties secrets;

  public SecretBindHandler(BindHandler parent, SecretProperties secrets) {
    super(parent);
    this.secrets = secrets;
  }

  @Override
  public @Nullable Object onSuccess(
      ConfigurationPropertyName name, Bindable<?> target, BindContext context, Object result) {
    ConfigurationProperty property = context.getConfigurationProperty();
    Object bound = result;
    if (result instanceof Resource resource
        && target.getType().toClass() == Resource.class
        && property != null
        && secrets.contain(name)) {
      bound = MisplacedContent.insteadOf(resource, secrets.textOf(property), "'" + name + "'");
    }
    return super.onSuccess(name, target, context, bound);
  }

  @Override
  public @Nullable Object onFailure(
      ConfigurationPropertyName name, Bindable<?> target, BindContext context, Exception error)
      throws Exception {
    if (error instanceof BindValidationException validation) {
      refuseInvalidSecrets(validation);
    } else if (context.getConfigurationProperty() != null
        && !(error instanceof BindException)
        && !(error instanceof LatchkeyException)
        && secrets.contain(name)) {
      throw new LatchkeyException(
          "Failed to bind '%s': its secret cannot be converted to %s"
              .formatted(name, target.getType()),
          "Correct the secret, or refer to another one."
              + MisplacedContent.adviceFor(target.getType()));
    }
    return super.onFailure(name, target, context, error);
  }

  private void refuseInvalidSecrets(BindValidationException validation) {
    List<ObjectError> invalid =
        validation.getValidationErrors().getAllErrors().stream().filter(this::showsSecret).toList();
    if (!invalid.isEmpty()) {
      throw new LatchkeyException(
          invalid.stream()
              .map(
                  error ->
                      "Failed to bind '%s': its secret violates @%s"
                          .formatted(name(error), error.getCode()))
              .collect(Collectors.joining("; ")),
          "Correct the secret, or refer to another one.");
    }
  }

  private boolean showsSecret(ObjectError error) {
    ConfigurationPropertyName object = ConfigurationPropertyName.adapt(error.getObjectName(), '.');
    return secrets.mayBeIn(object, error.getDefaultMessage())
        || error instanceof FieldError field
            && (secrets.contain(name(error))
                || secrets.containBelow(name(error))
                || secrets.mayBeIn(object, field.getRejectedValue()));
  }

  private static ConfigurationPropertyName name(ObjectError error) {
    String field =
        error instanceof FieldError each
            ? "." + DataObjectPropertyName.toDashedForm(each.getField())
            : "";
    return ConfigurationPropertyName.adapt(error.getObjectName() + field, '.');
  }
}
