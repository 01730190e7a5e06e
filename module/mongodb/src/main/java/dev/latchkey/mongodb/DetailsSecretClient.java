package dev.latchkey.mongodb;

import dev.latchkey.client.ReplacingSecretClient;
import dev.latchkey.client.RotatingCredentials;
import dev.latchkey.client.internal.OwnCredentials;
import dev.latchkey.client.login.internal.BootLogin;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.mongodb.autoconfigure.MongoConnectionDetails;
import org.springframework.boot.mongodb.autoconfigure.MongoProperties;
import org.springframework.boot.mongodb.autoconfigure.PropertiesMongoConnectionDetails;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.core.env.Environment;
import org.springframework.util.ObjectUtils;

/**
 * Adds a username with an empty password to Spring Boot's connection string. Without one, the
 * driver drops the authentication database, even one from DNS, and refuses a mechanism.
 */
final class DetailsSecretClient
    implements BootLogin, ReplacingSecretClient<PropertiesMongoConnectionDetails> {

  private static final String CLIENT = "the MongoDB client";

  private static final Pattern USER_INFO = Pattern.compile("://[^?]*@");

  private static final Pattern WITHOUT_PASSWORD = Pattern.compile("(?i)authMechanism=MONGODB-");

  private final ListableBeanFactory beans;
  private final Environment environment;

  DetailsSecretClient(ListableBeanFactory beans, Environment environment) {
    this.beans = beans;
    this.environment = environment;
  }

  /** Whether details come from Spring Boot's properties, and not from a container, for example. */
  static boolean isFromProperties(MongoConnectionDetails details) {
    return details.getClass() == PropertiesMongoConnectionDetails.class
        || details instanceof WithUsername;
  }

  @Override
  public String bootPrefix() {
    return "spring.mongodb";
  }

  @Override
  public String prefix() {
    return LatchkeyMongoProperties.PREFIX;
  }

  @Override
  public Class<PropertiesMongoConnectionDetails> type() {
    return PropertiesMongoConnectionDetails.class;
  }

  @Override
  public boolean accepts(PropertiesMongoConnectionDetails details) {
    return isFromProperties(details);
  }

  @Override
  public PropertiesMongoConnectionDetails replace(
      PropertiesMongoConnectionDetails details, String bean, RotatingCredentials credentials) {
    MongoProperties properties = new MongoProperties();
    BeanUtils.copyProperties(beans.getBean(MongoProperties.class), properties);
    String uri = properties.getUri();
    if (uri != null && USER_INFO.matcher(uri).find()) {
      throw OwnCredentials.inUrl(credentials, CLIENT, environment, "spring.mongodb.uri");
    }
    if (!ObjectUtils.isEmpty(properties.getPassword())) {
      throw OwnCredentials.password(credentials, CLIENT, environment);
    }
    if (uri != null && WITHOUT_PASSWORD.matcher(uri).find()) {
      return details; // the client is refused, with a better message than the driver's
    }
    String username =
        credentials.withDefaultUsername(properties.getUsername()).current().username();
    properties.setUsername(username);
    if (uri != null) {
      String encoded = URLEncoder.encode(username, StandardCharsets.UTF_8).replace("+", "%20");
      properties.setUri(uri.replaceFirst("://", "://" + encoded + ":@"));
    }
    return new WithUsername(properties, details);
  }

  private static final class WithUsername extends PropertiesMongoConnectionDetails {

    private final MongoConnectionDetails original;

    WithUsername(MongoProperties properties, MongoConnectionDetails original) {
      super(properties, null);
      this.original = original;
    }

    @Override
    public @Nullable SslBundle getSslBundle() {
      return original.getSslBundle();
    }
  }
}
