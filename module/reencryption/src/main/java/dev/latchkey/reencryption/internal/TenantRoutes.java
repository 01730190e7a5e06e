package dev.latchkey.reencryption.internal;

import java.util.List;
import javax.sql.DataSource;

/** Finds the tenants that the application declares. They may need any of its beans. */
@FunctionalInterface
public interface TenantRoutes {

  /** The way to the rows of each tenant that exists now; empty if there is none. */
  List<Route> in(DataSource database);
}
