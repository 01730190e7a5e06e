package dev.latchkey.releases.members;

import static org.awaitility.Awaitility.await;

import dev.latchkey.actuate.RotationEndpoint;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import org.springframework.context.ConfigurableApplicationContext;

/** Writes the run that starts by itself for a row without an index, and pauses it at that row. */
public final class MissedRowRecording {

  private MissedRowRecording() {}

  /** Takes a step and a directory, which it ignores, and the store's properties. */
  public static void main(String[] arguments) throws SQLException {
    String last = "id = " + FillRecording.MEMBERS;
    try (Connection other = DriverManager.getConnection(FillRecording.save(last, arguments));
        Statement lock = other.createStatement()) {
      other.setAutoCommit(false);
      lock.execute("update member set phone_hash = null where " + last);
      try (ConfigurableApplicationContext application =
          MemberApplication.start(Map.of("latchkey.refresh.interval", "2s"), arguments)) {
        await().until(() -> MemberApplication.job(application, "phone-index").has("by"));
        application.getBean(RotationEndpoint.class).perform("phone-index", "pause", null, null);
      }
    }
  }
}
