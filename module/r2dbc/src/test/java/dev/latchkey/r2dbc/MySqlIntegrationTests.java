package dev.latchkey.r2dbc;

import dev.latchkey.test.internal.database.MySqlServer;
import org.junit.jupiter.api.Tag;

/** Needs micromamba, and runs with the profile {@code mysql}. */
@Tag("mysql")
class MySqlIntegrationTests extends MySqlFamilyContract {

  @Override
  String url() {
    return MySqlServer.shared().url();
  }
}
