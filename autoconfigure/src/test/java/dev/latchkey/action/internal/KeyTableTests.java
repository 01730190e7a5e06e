package dev.latchkey.action.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.actuate.RotationDescriptor;
import dev.latchkey.actuate.RotationOperations;
import dev.latchkey.internal.ApplicationTime;
import dev.latchkey.internal.TimeText;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.internal.RotationService;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

final class KeyTableTests {

  @Test
  void showsTheNextRotationAlthoughTheStepOfARetiredKeyComesFirst() {
    new ApplicationContextRunner()
        .withUserConfiguration(Shop.Latchkey.class)
        .withPropertyValues(
            "latchkey.store.type=memory",
            "latchkey.keysets.orders.template=AES256_GCM",
            "latchkey.keysets.orders.rotation.decrypt-for=30d")
        .run(
            context -> {
              context
                  .getBean(RotationService.class)
                  .find("orders")
                  .orElseThrow()
                  .perform(KeyAction.ROTATE, null, true, "test");

              assertThat(
                      new KeyTable(context.getBean(ApplicationTime.class).clock().instant())
                          .lines(
                              context
                                  .getBean(RotationOperations.class)
                                  .status(List.of())
                                  .keysets()))
                  .anyMatch(it -> it.matches(".* active .* replaced in 90 days"))
                  .anyMatch(it -> it.matches(".* retired .* disabled in 30 days"))
                  .filteredOn(it -> it.contains("replaced"))
                  .hasSize(1);
            });
  }

  @Test
  void plansNoRotationWithoutAPeriod() {
    new ApplicationContextRunner()
        .withUserConfiguration(Shop.Latchkey.class)
        .withPropertyValues(
            "latchkey.store.type=memory", "latchkey.keysets.orders.template=AES256_SIV")
        .run(
            context -> {
              context
                  .getBean(RotationService.class)
                  .find("orders")
                  .orElseThrow()
                  .perform(KeyAction.ROTATE, null, true, "test");

              assertThat(
                      context
                          .getBean(RotationOperations.class)
                          .status(List.of())
                          .keysets()
                          .values())
                  .singleElement()
                  .returns(null, RotationDescriptor.Keyset::nextRotation);
            });
  }

  @Test
  void showsSinceWhenEachKeyHasHadItsState() {
    new ApplicationContextRunner()
        .withUserConfiguration(Shop.Latchkey.class)
        .withPropertyValues(
            "latchkey.store.type=memory", "latchkey.keysets.orders.template=AES256_GCM")
        .run(
            context -> {
              ApplicationTime time = context.getBean(ApplicationTime.class);
              RotationService keysets = context.getBean(RotationService.class);
              List<String> rotations = new ArrayList<>();
              for (int rotation = 0; rotation < 2; rotation++) {
                time.advance(Duration.ofDays(10));
                keysets.find("orders").orElseThrow().perform(KeyAction.ROTATE, null, true, "test");
                Instant at = keysets.keyset("orders").orElseThrow().metadata().active().since();
                rotations.add(TimeText.of(at));
              }
              time.advance(Duration.ofDays(3));

              List<String> lines =
                  new KeyTable(time.clock().instant())
                      .lines(context.getBean(RotationOperations.class).status(List.of()).keysets());

              assertThat(rotations).doesNotHaveDuplicates();
              assertThat(lines)
                  .map(line -> String.join("|", List.of(line.split(" {2,}", -1)).subList(2, 4)))
                  .containsExactlyInAnyOrder(
                      "STATE|SINCE",
                      "active|" + rotations.get(1),
                      "next|" + rotations.get(1),
                      "retired|" + rotations.get(1),
                      "retired|" + rotations.get(0));
            });
  }
}
