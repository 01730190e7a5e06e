package shop;

import com.google.crypto.tink.Aead;
import dev.latchkey.annotation.RotatingKey;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ConfigurableApplicationContext;

/** Uses a keyset and a lookup, for .ci/older-spring-boot. */
@SpringBootApplication
public class Shop implements CommandLineRunner {

  @RotatingKey("orders")
  Aead orders;

  @Value("${vault@secret/orders-db?generate=32#password}")
  String password;

  public static void main(String[] arguments) {
    try (ConfigurableApplicationContext shop = SpringApplication.run(Shop.class, arguments)) {
      System.out.println("Started with RabbitMQ: " + shop.containsBean("rabbitTemplate"));
    }
  }

  @Override
  public void run(String... arguments) throws Exception {
    byte[] none = {};
    byte[] plaintext = orders.decrypt(orders.encrypt(new byte[3], none), none);
    System.out.printf("Decrypted %s bytes, read %s characters%n", plaintext.length, password.length());
  }
}
