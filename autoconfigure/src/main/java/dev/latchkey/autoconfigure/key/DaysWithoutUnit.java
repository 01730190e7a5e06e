package dev.latchkey.autoconfigure.key;

import dev.latchkey.LatchkeyException;
import java.math.BigInteger;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.convert.DurationUnit;

/**
 * Refuses a number without a unit that is too large for a property that counts days. It stands for
 * milliseconds, the unit of every other duration, and as days would turn off what it configures.
 */
final class DaysWithoutUnit extends AbstractBindHandler {

  private static final ConfigurationPropertyName LATCHKEY =
      ConfigurationPropertyName.of("latchkey");

  private static final BigInteger MOST = BigInteger.valueOf(100_000);

  DaysWithoutUnit(BindHandler parent) {
    super(parent);
  }

  @Override
  public <T> @Nullable Bindable<T> onStart(
      ConfigurationPropertyName name, Bindable<T> target, BindContext context) {
    DurationUnit unit = target.getAnnotation(DurationUnit.class);
    if (unit != null && unit.value() == ChronoUnit.DAYS && LATCHKEY.isAncestorOf(name)) {
      String text = context.getBinder().bind(name, Bindable.of(String.class)).orElse("");
      if (text != null && text.matches("\\+?[0-9]+") && new BigInteger(text).compareTo(MOST) > 0) {
        throw new LatchkeyException(
            "Invalid %s '%s': a number without a unit counts days, up to %s"
                .formatted(name, text, MOST),
            "Add a unit: %sms if you mean milliseconds, or days such as 90d.".formatted(text));
      }
    }
    return super.onStart(name, target, context);
  }
}
