package shop;

import com.google.crypto.tink.Aead;
import dev.latchkey.annotation.RotatingKey;
import java.security.GeneralSecurityException;
import org.jspecify.annotations.NullMarked;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.web.server.context.WebServerPortFileWriter;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** An application that knows Latchkey from a repository only, for .ci/release. */
@NullMarked
@RestController
@SpringBootApplication
public class Shop {

  private final Aead orders;

  Shop(@RotatingKey("orders") Aead orders) {
    this.orders = orders;
  }

  public static void main(String[] arguments) {
    SpringApplication application = new SpringApplication(Shop.class);
    application.addListeners(new WebServerPortFileWriter());
    application.run(arguments);
  }

  @PostMapping("/encrypt")
  byte[] encrypt(@RequestBody byte[] plaintext) throws GeneralSecurityException {
    return orders.encrypt(plaintext, new byte[0]);
  }

  @PostMapping("/decrypt")
  byte[] decrypt(@RequestBody byte[] ciphertext) throws GeneralSecurityException {
    return orders.decrypt(ciphertext, new byte[0]);
  }
}
