package dev.latchkey.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.crypto.tink.Aead;
import dev.latchkey.annotation.RotatingKey;
import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** The services have the members that Lombok generates if it copies {@link RotatingKey}. */
final class LombokAccessorsTests {

  private final ApplicationContextRunner runner =
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  KeysetAutoConfiguration.class, RotatingKeyAutoConfiguration.class))
          .withPropertyValues(
              "latchkey.store.type=memory",
              "latchkey.keysets.orders.template=AES256_GCM",
              "latchkey.keysets.cards.template=AES256_GCM");

  @Test
  void injectsEachKeyWhenAccessorsRepeatTheAnnotationsOfTheirFields() {
    runner
        .withBean(Data.class)
        .withBean(Fluent.class)
        .run(
            context -> {
              assertThat(context.getBean(Data.class).getOrders())
                  .isSameAs(context.getBean("ordersAead"));
              assertThat(context.getBean(Data.class).getCards())
                  .isSameAs(context.getBean("cardsAead"));
              assertThat(context.getBean(Fluent.class).cards())
                  .isSameAs(context.getBean("cardsAead"));
            });
  }

  @Test
  void refusesAGetterThatNamesAnotherKeysetThanItsField() {
    runner
        .withBean(Contradicting.class)
        .run(
            context -> assertThat(context).getFailure().hasStackTraceContaining("is not a setter"));
  }

  static class Data {
    @RotatingKey("orders")
    private final Aead orders;

    @RotatingKey("cards")
    private Aead cards;

    Data(@RotatingKey("orders") Aead orders) {
      this.orders = orders;
    }

    @RotatingKey("orders")
    public Aead getOrders() {
      return orders;
    }

    @RotatingKey("cards")
    public Aead getCards() {
      return cards;
    }

    public void setCards(@RotatingKey("cards") Aead cards) {
      this.cards = cards;
    }
  }

  static class Fluent {
    @RotatingKey("cards")
    private Aead cards;

    @RotatingKey("cards")
    public Aead cards() {
      return cards;
    }

    public Fluent cards(@RotatingKey("cards") Aead cards) {
      this.cards = cards;
      return this;
    }
  }

  static class Contradicting {
    @RotatingKey("cards")
    private Aead cards;

    @RotatingKey("orders")
    public Aead getCards() {
      return cards;
    }
  }
}
