package dev.latchkey.client.login.internal;

import java.util.List;

/**
 * A client whose login Spring Boot's own properties can set too, and which its secret overrides.
 */
public interface BootLogin {

  /** The prefix of {@code username} and {@code password}, such as {@code spring.rabbitmq}. */
  String bootPrefix();

  /** The properties below the prefix whose URLs may hold a password that the client ignores. */
  default List<String> bootUrls() {
    return List.of();
  }

  /** Returns the object that has the username and the password of a bean, which may wrap it. */
  default Object holderIn(Object bean) {
    return bean;
  }
}
