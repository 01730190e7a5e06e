package dev.latchkey.releases.rolling;

import com.google.crypto.tink.jwt.JwtPublicKeySign;
import com.google.crypto.tink.jwt.JwtPublicKeyVerify;
import com.google.crypto.tink.jwt.JwtValidator;
import com.google.crypto.tink.jwt.RawJwt;
import dev.latchkey.actuate.RotationEndpoint;
import dev.latchkey.releases.keysets.KeysetApplication;
import java.io.IOException;
import java.security.GeneralSecurityException;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;

/** Owns or follows the keyset {@code tokens}, and uses only the API of the release. */
@EnableAutoConfiguration(exclude = DataSourceAutoConfiguration.class)
public class TokenApplication {

  public static void main(String[] arguments) throws IOException {
    try (ConfigurableApplicationContext context =
        SpringApplication.run(TokenApplication.class, arguments)) {
      Requests.serve(request -> answer(context, request));
    }
  }

  private static Object answer(ApplicationContext context, String[] request)
      throws GeneralSecurityException {
    return switch (request[0]) {
      case "status" -> KeysetApplication.status(context, "tokens");
      case "rotate" ->
          context.getBean(RotationEndpoint.class).perform("tokens", "rotate", null, true);
      case "compromise" ->
          context.getBean(RotationEndpoint.class).perform("tokens", "compromise", null, true);
      case "sign" ->
          context
              .getBean("tokensJwtPublicKeySign", JwtPublicKeySign.class)
              .signAndEncode(RawJwt.newBuilder().setSubject("alice").withoutExpiration().build());
      case "subject" ->
          context
              .getBean("tokensJwtPublicKeyVerify", JwtPublicKeyVerify.class)
              .verifyAndDecode(
                  request[1], JwtValidator.newBuilder().allowMissingExpiration().build())
              .getSubject();
      default -> throw new IllegalArgumentException(request[0]);
    };
  }
}
