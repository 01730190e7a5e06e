package dev.latchkey.client.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.sql.SQLException;
import java.sql.SQLInvalidAuthorizationSpecException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AuthenticationErrorsTests {

  @ParameterizedTest
  @CsvSource({
    "28P01, 0, PostgreSQL",
    "28000, 0, PostgreSQL: the role does not exist",
    "28000, 1045, MySQL and MariaDB",
    "28000, -4214, Db2",
    "HY000, 3118, MySQL: the account is locked",
    "HY000, 4151, MariaDB: the account is locked",
    "S1000, 1862, MySQL: the password has expired",
    "HY000, 1820, MariaDB: the password has expired",
    "HY000, 4150, MariaDB: the user is blocked",
    ", 3118, r2dbc-mysql: the account is locked",
    ", 1862, r2dbc-mysql: the password has expired",
    ", 1130, MySQL: the last user for this host was dropped",
    "99999, 28000, Oracle: the account is locked",
    "S0001, 18470, SQL Server: the account is disabled",
    "08P01, 0, FATAL: SASL authentication failed",
    "08P01, 0, FATAL: password authentication failed",
    "72000, 1017, Oracle",
    "S0001, 18456, SQL Server"
  })
  void recognizesRejectedLoginsOfEachDatabase(String state, int code, String database) {
    SQLException failure = new SQLException(database, state, code);

    assertThat(AuthenticationErrors.rejectsLogin(failure)).isTrue();
    assertThat(AuthenticationErrors.mayEndSession(failure)).isTrue();
  }

  @Test
  void recognizesARejectedLoginWhenItIsInTheChain() {
    SQLException outer = new SQLException("outer");
    outer.setNextException(new SQLInvalidAuthorizationSpecException("inner"));

    assertThat(AuthenticationErrors.rejectsLogin(outer)).isTrue();
  }

  @Test
  void recognizesARejectedLoginWhenItIsACause() {
    SQLException cause =
        new SQLException("outer", new IOException(new SQLException("inner", "28P01")));
    SQLException next = new SQLException("outer");
    next.setNextException(cause);

    assertThat(AuthenticationErrors.rejectsLogin(cause)).isTrue();
    assertThat(AuthenticationErrors.rejectsLogin(next)).isTrue();
    assertThat(AuthenticationErrors.mayEndSession(next)).isTrue();
  }

  @Test
  void endsOnlyOpenSessionsWhenAPrivilegeIsMissing() {
    SQLException failure = new SQLException("permission denied for table orders", "42501");

    assertThat(AuthenticationErrors.rejectsLogin(failure)).isFalse();
    assertThat(AuthenticationErrors.mayEndSession(failure)).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"08001, 0", "08P01, 0", "72000, 1862", "22008, 1820", "23505, 0", "57P03, 0", ", 0"})
  void ignoresOtherFailures(String state, int code) {
    SQLException failure = new SQLException("other", state, code);

    assertThat(AuthenticationErrors.rejectsLogin(failure)).isFalse();
    assertThat(AuthenticationErrors.mayEndSession(failure)).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "ERROR: invalid role OID: 16391, true",
    "FEHLER: ungültige Rollen-OID: 16391, true",
    "role 16391 was concurrently dropped, true",
    "ERROR: type \"t12345\" does not exist, false"
  })
  void endsOpenSessionsWhenTheUndefinedObjectIsTheirUser(String message, boolean isUser) {
    SQLException failure = new SQLException(message + "\n  Position: 12000", "42704");

    assertThat(AuthenticationErrors.rejectsLogin(failure)).isFalse();
    assertThat(AuthenticationErrors.mayEndSession(failure)).isEqualTo(isUser);
  }
}
