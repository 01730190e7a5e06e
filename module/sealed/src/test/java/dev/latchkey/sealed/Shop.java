package dev.latchkey.sealed;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;

/** An application without code of its own. */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableAutoConfiguration
public class Shop {

  public static void main(String[] arguments) {
    SpringApplication.run(Shop.class, arguments).close();
  }
}
