package dev.latchkey.releases.tokens;

import com.google.crypto.tink.jwt.JwtMac;
import com.google.crypto.tink.jwt.JwtPublicKeySign;
import com.google.crypto.tink.jwt.JwtPublicKeyVerify;
import com.google.crypto.tink.jwt.JwtValidator;
import com.google.crypto.tink.jwt.RawJwt;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;

/** Signs tokens with an imported secret, two imported private keys, and a key in a KMS. */
@EnableAutoConfiguration(
    excludeName = {
      "org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration",
      "org.springframework.boot.data.jpa.autoconfigure.DataJpaRepositoriesAutoConfiguration",
      "org.springframework.boot.data.jdbc.autoconfigure.DataJdbcRepositoriesAutoConfiguration"
    })
public class TokenKeysApplication {

  public static final List<String> KEYSETS = List.of("secret", "unnamed", "named", "remote");

  public static ConfigurableApplicationContext start(
      Map<String, Object> properties, String... arguments) {
    SpringApplication application = new SpringApplication(TokenKeysApplication.class);
    application.setAdditionalProfiles("tokens");
    application.setDefaultProperties(properties);
    return application.run(arguments);
  }

  /** Returns a token whose subject is the name of its keyset. */
  public static String sign(ApplicationContext application, String keyset)
      throws GeneralSecurityException {
    RawJwt claims = RawJwt.newBuilder().setSubject(keyset).withoutExpiration().build();
    return application.containsBean(keyset + "JwtMac")
        ? application.getBean(keyset + "JwtMac", JwtMac.class).computeMacAndEncode(claims)
        : application
            .getBean(keyset + "JwtPublicKeySign", JwtPublicKeySign.class)
            .signAndEncode(claims);
  }

  /** Verifies a token, and returns its subject. */
  public static String verify(ApplicationContext application, String keyset, String token)
      throws GeneralSecurityException {
    JwtValidator validator = JwtValidator.newBuilder().allowMissingExpiration().build();
    return application.containsBean(keyset + "JwtMac")
        ? application
            .getBean(keyset + "JwtMac", JwtMac.class)
            .verifyMacAndDecode(token, validator)
            .getSubject()
        : application
            .getBean(keyset + "JwtPublicKeyVerify", JwtPublicKeyVerify.class)
            .verifyAndDecode(token, validator)
            .getSubject();
  }
}
