package dev.latchkey.actuate.internal.text;

import java.util.stream.Stream;
import org.springframework.boot.actuate.audit.listener.AuditApplicationEvent;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.util.ClassUtils;

/** Adds requested actions to the audit trail, which only the actuator has. */
public record ActionAudit(ApplicationEventPublisher events) {

  private static final String EVENT =
      "org.springframework.boot.actuate.audit.listener.AuditApplicationEvent";

  /**
   * Records who requested an action, and what came of it. Further details are {@code NAME=VALUE}.
   */
  public void add(ActionRequest request, String outcome, String... details) {
    if (ClassUtils.isPresent(EVENT, ActionAudit.class.getClassLoader())) {
      // as an Object, so that this class links without the actuator
      Object event =
          new AuditApplicationEvent(
              request.by(),
              "LATCHKEY_ACTION",
              Stream.concat(Stream.of(request.details(outcome)), Stream.of(details))
                  .toArray(String[]::new));
      events.publishEvent(event);
    }
  }
}
