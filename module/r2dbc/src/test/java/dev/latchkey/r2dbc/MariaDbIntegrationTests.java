package dev.latchkey.r2dbc;

import dev.latchkey.test.internal.database.MariaDbServer;

class MariaDbIntegrationTests extends MySqlFamilyContract {

  @Override
  String url() {
    return MariaDbServer.shared().url();
  }
}
