package dev.latchkey.client;

import dev.latchkey.LatchkeyException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.beans.BeansException;

/**
 * The inherited login in Spring Boot's properties, in an application in which only some pools or
 * mail senders have a rotating secret. Only the finished beans show which of them get that login.
 * So Spring Boot binds it as usual, and it is then removed from each bean with a secret.
 */
final class SharedLogin {

  /** What is bound for a reference that cannot be read. No bean may keep this text. */
  private static final String UNREAD = "(unreadable secret)";

  private record Part(String field, @Nullable Object value) {}

  private record Failure(String property, LatchkeyException cause) {}

  private final Set<Part> bound = ConcurrentHashMap.newKeySet();
  private final Map<String, Failure> failures = new ConcurrentHashMap<>();
  private final Map<String, Object> withoutSecret = new ConcurrentHashMap<>();

  private volatile boolean isReplaced;

  /** Notes the value that the field {@code username} or {@code password} has got. */
  void noteBound(String field, Object value) {
    bound.add(new Part(field, value));
    if (field.equals("password") && value.toString().isBlank()) {
      isReplaced = true;
    }
  }

  /** Postpones the failure to read a property, and returns what to bind meanwhile. */
  String noteUnread(String field, String property, LatchkeyException failure) {
    noteBound(field, UNREAD);
    failures.put(field, new Failure(property, failure));
    return UNREAD;
  }

  /** Removes this login from a client that logs in with a secret. */
  void removeFrom(Object client) {
    for (Part part : bound) {
      if (part.equals(partOf(client, part.field()))) {
        new BeanWrapperImpl(client).setPropertyValue(part.field(), null);
        isReplaced = true;
      }
    }
  }

  /** Returns whether a client with a secret has had this login, or the password is empty. */
  boolean isReplaced() {
    return isReplaced;
  }

  /** Notes a client that logs in without a secret. */
  void leaveIn(Object client, String bean) {
    if (hasUnreadPart()) {
      withoutSecret.put(bean, client);
    }
  }

  boolean hasUnreadPart() {
    return !failures.isEmpty();
  }

  /** Refuses a client without a secret that has got a part that could not be read. */
  void requireReadable() {
    failures.forEach(
        (field, failure) ->
            withoutSecret.forEach(
                (bean, client) -> {
                  if (UNREAD.equals(partOf(client, field).value())) {
                    throw new LatchkeyException(
                        "The bean '%s' has no rotating secret, and its %s cannot be read%n%s"
                            .formatted(bean, failure.property(), failure.cause().getMessage()),
                        "Give the bean a rotating secret, or a login from properties of its own. To keep the reference instead:%n%s"
                            .formatted(failure.cause().action()));
                  }
                }));
  }

  private static Part partOf(Object client, String field) {
    try {
      return new Part(field, new BeanWrapperImpl(client).getPropertyValue(field));
    } catch (BeansException _) {
      return new Part(field, null); // a wrapper has no login, and some pools do not reveal theirs
    }
  }
}
