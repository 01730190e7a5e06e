package dev.latchkey.client.internal;

import java.sql.SQLException;
import java.sql.SQLInvalidAuthorizationSpecException;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * What databases report when credentials are no longer valid.
 *
 * @since 0.1
 */
public final class AuthenticationErrors {

  /** PostgreSQL, MySQL, MariaDB, Db2 and H2, with the standard's class of states. */
  private static final String INVALID_AUTHORIZATION = "28";

  /** Privileges were revoked: the usual sign in an open session that its user was dropped. */
  private static final String INSUFFICIENT_PRIVILEGE = "42501";

  /**
   * PostgreSQL's state if a statement needs the dropped user itself, for {@code session_user} or as
   * an owner.
   */
  private static final String UNDEFINED_OBJECT = "42704";

  /** In any language, the first line then has the user's OID, where a typo has a quoted name. */
  private static final Pattern OID = Pattern.compile("\\A[^\"\\n]*\\d{5}");

  /** Oracle: ORA-01017. SQL Server: 18456. Both have states of their own. */
  private static final Set<Integer> LOGIN_FAILED = Set.of(1017, 18456);

  /**
   * An account that is locked, as some rotations leave the former user (MySQL: 3118, 3955; MariaDB:
   * 4150, 4151), a password that has expired (1820, 1862), or no user left for this host (1130).
   */
  private static final Set<Integer> MYSQL_ACCOUNT_UNUSABLE =
      Set.of(3118, 3955, 4150, 4151, 1820, 1862, 1130);

  /** MySQL and MariaDB deny access to a database, a table or a column. */
  private static final Set<Integer> MYSQL_ACCESS_DENIED = Set.of(1044, 1142, 1143);

  /** The same in Oracle (ORA-28000, ORA-28001) and SQL Server (18470, 18486 to 18488). */
  private static final Set<Integer> ACCOUNT_UNUSABLE =
      Set.of(28000, 28001, 18470, 18486, 18487, 18488);

  /** Connector/J reports an expired password with the older of these, r2dbc-mysql with none. */
  private static final Set<String> GENERAL_ERROR = Set.of("HY000", "S1000");

  /** PgBouncer reports all its errors with this state: only the text tells them apart. */
  private static final String PROTOCOL_VIOLATION = "08P01";

  private static final Pattern REJECTED_BY_POOLER =
      Pattern.compile("authentication failed|no such user");

  private AuthenticationErrors() {}

  /** Whether the database rejected username and password. */
  public static boolean rejectsLogin(Exception failure) {
    return any(
        failure,
        each ->
            each instanceof SQLInvalidAuthorizationSpecException
                || startsWith(each.getSQLState(), INVALID_AUTHORIZATION)
                || LOGIN_FAILED.contains(each.getErrorCode())
                || isAccountUnusable(each)
                || isRejectedByPooler(each));
  }

  private static boolean isAccountUnusable(SQLException failure) {
    return ACCOUNT_UNUSABLE.contains(failure.getErrorCode())
        || ((failure.getSQLState() == null || GENERAL_ERROR.contains(failure.getSQLState()))
            && MYSQL_ACCOUNT_UNUSABLE.contains(failure.getErrorCode()));
  }

  private static boolean isRejectedByPooler(SQLException failure) {
    return PROTOCOL_VIOLATION.equals(failure.getSQLState())
        && REJECTED_BY_POOLER.matcher(String.valueOf(failure.getMessage())).find();
  }

  /** Whether the user of an open session may no longer exist. */
  public static boolean mayEndSession(SQLException failure) {
    return rejectsLogin(failure) || any(failure, each -> lacksPrivilege(each) || lacksUser(each));
  }

  private static boolean lacksUser(SQLException failure) {
    return UNDEFINED_OBJECT.equals(failure.getSQLState())
        && OID.matcher(String.valueOf(failure.getMessage())).find();
  }

  /** Whether the database denies access to a database, a table or a column. */
  public static boolean lacksPrivilege(SQLException failure) {
    return startsWith(failure.getSQLState(), INSUFFICIENT_PRIVILEGE)
        || ("42000".equals(failure.getSQLState())
            && MYSQL_ACCESS_DENIED.contains(failure.getErrorCode()));
  }

  private static boolean startsWith(@Nullable String state, String prefix) {
    return state != null && state.startsWith(prefix);
  }

  /** Drivers and proxies chain the failure that counts, or make it a cause. */
  private static boolean any(Exception failure, Predicate<SQLException> test) {
    return failure instanceof SQLException chain
        && StreamSupport.stream(chain.spliterator(), false)
            .anyMatch(each -> each instanceof SQLException sql && test.test(sql));
  }
}
