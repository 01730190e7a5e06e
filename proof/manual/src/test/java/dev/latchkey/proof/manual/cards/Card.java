package dev.latchkey.proof.manual.cards;

import dev.latchkey.fields.annotation.BlindIndex;
import dev.latchkey.fields.annotation.Encrypted;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import java.util.UUID;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;

@Entity
public class Card {

  @Id @GeneratedValue Long id;

  @Column(unique = true)
  @Encrypted(value = "cards", index = @BlindIndex(keyset = "cards-index"))
  String number = UUID.randomUUID().toString();

  /** Adds this entity to an application. */
  @AutoConfigurationPackage
  public static class Feature {}
}
