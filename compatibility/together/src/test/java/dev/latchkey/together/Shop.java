package dev.latchkey.together;

import com.google.crypto.tink.Aead;
import com.google.crypto.tink.KmsClient;
import com.google.crypto.tink.subtle.AesGcmJce;
import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.key.envelope.TinkKms;
import dev.latchkey.memory.internal.MemoryKeysetStore;
import jakarta.persistence.EntityManager;
import java.security.GeneralSecurityException;
import java.security.Principal;
import java.time.Clock;
import java.util.function.Supplier;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** A resource server that stores the bank account of each user. */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
@Import(Shop.Accounts.class)
class Shop {

  @Bean
  @RefreshScope
  Supplier<String> bankKey(@Value("${shop.bank-key}") String key) {
    return () -> key;
  }

  @Bean
  @ConditionalOnProperty(name = "latchkey.store.type", havingValue = "bean")
  KeysetStore keysetStore() {
    return new MemoryKeysetStore(Clock.systemUTC());
  }

  @Bean
  @ConditionalOnProperty(name = "latchkey.kms.type", havingValue = "bean")
  KeyEncryptionKeys keyEncryptionKeys() {
    return TinkKms.keys(new LocalKms(), "local://{owner}/{keyset}");
  }

  @RestController
  @Transactional
  static class Accounts {

    private final EntityManager entities;
    private final Supplier<String> bankKey;

    Accounts(EntityManager entities, Supplier<String> bankKey) {
      this.entities = entities;
      this.bankKey = bankKey;
    }

    @PutMapping("/iban")
    String save(Principal user, @RequestBody String iban) {
      Customer customer = new Customer();
      customer.name = user.getName();
      customer.iban = iban;
      entities.persist(customer);
      return "saved";
    }

    @GetMapping("/iban")
    String iban(Principal user) {
      return entities.find(Customer.class, user.getName()).iban;
    }

    @GetMapping("/bank-key")
    String bankKey() {
      return bankKey.get();
    }

    @GetMapping("/database-user")
    String databaseUser() {
      return entities.createNativeQuery("select current_user").getSingleResult().toString();
    }
  }

  private static final class LocalKms implements KmsClient {

    @Override
    public boolean doesSupport(String uri) {
      return true;
    }

    @Override
    public KmsClient withCredentials(String path) {
      return this;
    }

    @Override
    public KmsClient withDefaultCredentials() {
      return this;
    }

    @Override
    public Aead getAead(String uri) throws GeneralSecurityException {
      return new AesGcmJce(new byte[32]);
    }
  }
}
