package dev.latchkey.samples.quickstart;

import java.io.File;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/** Prints example requests when the service has started. */
@Component
class WhatNext {

  @EventListener
  void print(ApplicationReadyEvent event) {
    String port = event.getApplicationContext().getEnvironment().getProperty("local.server.port");
    System.out.println(text(port, File.separatorChar == '\\'));
  }

  /** Windows PowerShell 5.1 has its own {@code curl}, and drops the quotes within an argument. */
  static String text(@Nullable String port, boolean onWindows) {
    String get = onWindows ? "curl.exe -s" : "curl -s";
    String post =
        onWindows
            ? "echo '%s' | curl.exe -s -H 'Content-Type: application/json' -d '@-'"
            : "curl -s -H 'Content-Type: application/json' -d '%s'";
    return """

        The order service is running. In another %2$s:

          Place an order. The response is a signed receipt:
            %4$s localhost:%1$s/orders
          Read the order. Its card number is decrypted:
            %3$s localhost:%1$s/orders/1
          Show the keys, rotate them, and read the order again:
            %3$s localhost:%1$s/actuator/rotation/orders
            %5$s localhost:%1$s/actuator/rotation/orders
            %3$s localhost:%1$s/orders/1

        With Vault, a new key is published for a day before it is used, so that every instance knows
        it. To rotate earlier, use '{"action":"rotate","force":true}'.

        Stop the service with Ctrl-C. After a restart, it still decrypts the order.
        """
        .formatted(
            port,
            onWindows ? "terminal, with PowerShell or Git Bash" : "terminal",
            get,
            post.formatted("{\"item\":\"Espresso machine\",\"card\":\"4111 1111 1111 1111\"}"),
            post.formatted("{\"action\":\"rotate\"}"));
  }
}
