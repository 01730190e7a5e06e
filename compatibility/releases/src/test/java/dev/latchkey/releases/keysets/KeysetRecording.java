package dev.latchkey.releases.keysets;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.crypto.tink.Aead;
import dev.latchkey.actuate.RotationEndpoint;
import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.rotation.internal.KeysetOwner;
import dev.latchkey.key.rotation.internal.RotationService;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Takes keys through their life with a release. On a shared store, a key waits for a week before it
 * can be destroyed, so the step {@code begin} runs with a clock that is set back, and {@code end}
 * with the real one.
 */
public final class KeysetRecording {

  /** More uses than an instance counts ahead, so that a lost counter shows. */
  public static final int USES = 3_000_000;

  private final ApplicationContext application;
  private final Path recording;

  private KeysetRecording(ApplicationContext application, Path recording) {
    this.application = application;
    this.recording = recording;
  }

  /** Takes the step, the directory of the recording, and the properties of the store. */
  public static void main(String[] arguments) throws Exception {
    String step = arguments[0];
    try (ShiftedVault vault = new ShiftedVault();
        ConfigurableApplicationContext application =
            KeysetApplication.start(
                step.equals("begin") ? vault.inFrontOf(arguments) : arguments)) {
      KeysetRecording recording = new KeysetRecording(application, Path.of(arguments[1]));
      switch (step) {
        case "begin" -> recording.begin();
        case "end" -> recording.end();
        case "fence" -> recording.fence();
        case "restore" -> recording.restore(arguments);
        default -> recording.describe();
      }
    }
  }

  private void begin() throws Exception {
    Primitives primitives = application.getBean(Primitives.class);
    List<String> lines = new ArrayList<>();
    for (String keyset : Primitives.KEYSETS) {
      for (int generation = 1; generation <= (keyset.equals("orders") ? 4 : 2); generation++) {
        lines.add(primitives.protect(keyset, "gen" + generation));
        perform(keyset, "rotate", null);
      }
      lines.add(primitives.protect(keyset, "active"));
    }
    perform("orders", "schedule-destroy", 0);
    perform("orders", "schedule-destroy", 1);
    perform("orders", "disable", 2);
    perform("receipts", "compromise", 0);
    Files.write(recording.resolve("ciphertexts.txt"), lines);
  }

  private void end() throws GeneralSecurityException {
    perform("orders", "destroy", 0);
    useActiveKey();
  }

  /** Removes both scheduled keys in one write, so that they share a fence. */
  private void fence() {
    KeysetOwner orders = application.getBean(RotationService.class).owned("orders").orElseThrow();
    List<Long> scheduled =
        orders.status().metadata().keys().stream().limit(2).map(KeyMetadata::id).toList();
    assertThat(orders.destroy(scheduled, "alice")).isEmpty();
  }

  private void useActiveKey() throws GeneralSecurityException {
    Aead orders = application.getBean(Primitives.class).orders();
    for (int use = 0; use < USES; use++) {
      orders.encrypt(new byte[0], new byte[0]);
    }
  }

  /**
   * Destroys the second key. The database is then restored, and another instance uses that key
   * again and rotates, so that the action {@code restore} keeps the key.
   */
  private void restore(String[] arguments) throws GeneralSecurityException {
    JdbcTemplate database = application.getBean(JdbcTemplate.class);
    database.execute("create table backup as select * from latchkey_keysets");
    perform("orders", "destroy", 1);
    database.execute("merge into latchkey_keysets select * from backup");
    database.execute("drop table backup");
    try (ConfigurableApplicationContext second = KeysetApplication.start(arguments)) {
      KeysetRecording other = new KeysetRecording(second, recording);
      other.perform("orders", "cancel-destroy", 1);
      other.perform("orders", "rotate", null);
    }
    perform("orders", "restore", null);
    useActiveKey();
  }

  /** Notes what the release itself reads after a restart. */
  private void describe() throws IOException {
    ObjectNode keysets = JsonMapper.shared().createObjectNode();
    Primitives.KEYSETS.forEach(
        name -> keysets.set(name, KeysetApplication.status(application, name)));
    JsonMapper.shared()
        .writerWithDefaultPrettyPrinter()
        .writeValue(recording.resolve("endpoint.json"), keysets);
    Primitives primitives = application.getBean(Primitives.class);
    Path ciphertexts = recording.resolve("ciphertexts.txt");
    Files.write(
        ciphertexts,
        Files.readAllLines(ciphertexts).stream()
            .map(line -> line + " " + primitives.check(line))
            .toList());
    Files.write(recording.resolve("monitoring.txt"), KeysetApplication.monitoring(application));
  }

  private void perform(String keyset, String action, @Nullable Integer position) {
    String key =
        position == null
            ? null
            : KeysetApplication.status(application, keyset)
                .at("/keys/" + position + "/id")
                .asString();
    application.getBean(RotationEndpoint.class).perform(keyset, action, key, true);
  }
}
