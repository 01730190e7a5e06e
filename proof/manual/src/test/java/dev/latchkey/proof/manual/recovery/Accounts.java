package dev.latchkey.proof.manual.recovery;

import dev.latchkey.annotation.RotatingKey;
import dev.latchkey.autoconfigure.LookupAutoConfiguration;
import dev.latchkey.autoconfigure.RotatingKeyAutoConfiguration;
import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.autoconfigure.secret.RotatingSecretAutoConfiguration;
import dev.latchkey.autoconfigure.status.RotationStatusAutoConfiguration;
import dev.latchkey.fields.FieldCipherAutoConfiguration;
import dev.latchkey.jdbc.JdbcStoreAutoConfiguration;
import dev.latchkey.jjwt.JjwtAutoConfiguration;
import dev.latchkey.jjwt.JjwtKeys;
import dev.latchkey.jpa.EncryptedEntitiesAutoConfiguration;
import dev.latchkey.reencryption.ReencryptionAutoConfiguration;
import io.jsonwebtoken.Jwts;
import jakarta.persistence.EntityManagerFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;

/** An application with an encrypted, unique address and with tokens. It has no endpoint. */
@Configuration(proxyBeanMethods = false)
@AutoConfigurationPackage
@ImportAutoConfiguration({
  DataSourceAutoConfiguration.class,
  HibernateJpaAutoConfiguration.class,
  KeysetAutoConfiguration.class,
  LookupAutoConfiguration.class,
  RotatingKeyAutoConfiguration.class,
  RotatingSecretAutoConfiguration.class,
  RotationStatusAutoConfiguration.class,
  JdbcStoreAutoConfiguration.class,
  JjwtAutoConfiguration.class,
  FieldCipherAutoConfiguration.class,
  EncryptedEntitiesAutoConfiguration.class,
  ReencryptionAutoConfiguration.class
})
public class Accounts {

  private final EntityManagerFactory entities;
  private final JjwtKeys keys;

  Accounts(EntityManagerFactory entities, @RotatingKey("tokens") JjwtKeys keys) {
    this.entities = entities;
    this.keys = keys;
  }

  /** A secret that no startup resolves. */
  @Bean
  @Lazy
  String salt(@Value("${vault@secret/shop/late?generate=32#salt}") String salt) {
    return salt;
  }

  /** Saves a customer, and returns a token. */
  public String register(String email) {
    Customer customer = new Customer();
    customer.email = email;
    entities.runInTransaction(session -> session.persist(customer));
    return keys.sign(Jwts.builder().subject(email));
  }

  /** Verifies a token, searches for its customer, and decrypts the address. */
  public String emailOf(String token) {
    String email = keys.parser().build().parseSignedClaims(token).getPayload().getSubject();
    return entities.callInTransaction(
        session ->
            session
                .createQuery("from Customer where email = :email", Customer.class)
                .setParameter("email", email)
                .getSingleResult()
                .email);
  }
}
