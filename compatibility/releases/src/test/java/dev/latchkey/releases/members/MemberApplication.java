package dev.latchkey.releases.members;

import dev.latchkey.releases.keysets.KeysetApplication;
import java.util.Map;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import tools.jackson.databind.JsonNode;

/** Stores members with JPA. */
@EnableAutoConfiguration(
    excludeName =
        "org.springframework.boot.data.jdbc.autoconfigure.DataJdbcRepositoriesAutoConfiguration")
public class MemberApplication {

  /** The mode in which the phone numbers are decrypted. */
  public static final Map<String, Object> PLAIN_PHONES =
      Map.of("latchkey.fields.plaintext.member.phone", "write");

  /** The ID of the member whose address is damaged. */
  public static final long DAMAGED = 4711;

  public static ConfigurableApplicationContext start(
      Map<String, Object> properties, String... arguments) {
    SpringApplication application = new SpringApplication(MemberApplication.class);
    application.setAdditionalProfiles("members");
    application.setDefaultProperties(properties);
    return application.run(arguments);
  }

  /** What the endpoint shows of the last run of a keyset. */
  public static JsonNode job(ApplicationContext application, String keyset) {
    return KeysetApplication.status(application, keyset).path("reencryption");
  }
}
