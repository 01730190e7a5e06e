package dev.latchkey.client;

import dev.latchkey.LatchkeyException;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanWrapper;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.beans.BeansException;

/**
 * The inherited login in Spring Boot's properties, in an application in which only some pools or
 * mail senders have a rotating secret. Only the finished beans show which of them get that login.
 * So Spring Boot binds it as usual, and it is then removed from each bean with a secret.
 */
final class SharedLogin {

  /** Marks the clients that get a reference that cannot be read, until all of them exist. */
  private static final String UNREAD = "(unreadable secret)";

  private record Part(String field, @Nullable Object value) {}

  private record Failure(String property, LatchkeyException cause) {}

  private final Set<Part> bound = ConcurrentHashMap.newKeySet();
  private final Map<String, Failure> failures = new ConcurrentHashMap<>();
  private final Map<String, Object> withoutSecret = new ConcurrentHashMap<>();
  private final Queue<Object> marked = new ConcurrentLinkedQueue<>();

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

  /** Notes an object that this login is bound to, such as {@code DataSourceProperties}. */
  void noteTarget(Object target) {
    if (hasUnreadPart()) {
      marked.add(target);
    }
  }

  /** Leaves the parts that could not be read unset in the objects that they were bound to. */
  void removeMarks() {
    for (Object target = marked.poll(); target != null; target = marked.poll()) {
      BeanWrapper login = new BeanWrapperImpl(target);
      for (String field : failures.keySet()) {
        if (UNREAD.equals(partOf(target, field).value()) && login.isWritableProperty(field)) {
          login.setPropertyValue(field, null);
        }
      }
    }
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
    withoutSecret.put(bean, client);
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
