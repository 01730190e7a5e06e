package dev.latchkey.action.internal;

import dev.latchkey.client.internal.AuthenticationErrors;
import dev.latchkey.internal.Causes;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.springframework.beans.factory.BeanCreationException;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.boot.context.config.ConfigDataNotFoundException;
import org.springframework.boot.context.properties.bind.BindException;

/**
 * Says in Latchkey's own words why an application has failed. The messages of other libraries are
 * only searched, and never quoted, since they can contain a secret.
 */
final class FailureCause {

  private static final String CHECK_PROFILES =
      "Use the profiles and the environment variables of the deployed application.";

  private static final String CHECK_NETWORK =
      "Check that the server runs, and that this machine can reach it. " + CHECK_PROFILES;

  private record Rule(Predicate<Throwable> matches, String error, String fix) {}

  /** The more specific rule comes first. */
  private static final List<Rule> RULES =
      List.of(
          new Rule(
              it -> it instanceof SQLException sql && AuthenticationErrors.rejectsLogin(sql),
              "The database has rejected the login",
              "Check its username and password. " + CHECK_PROFILES),
          new Rule(
              hasState("3D").or(says("Unknown database")),
              "The database does not exist on its server",
              CHECK_PROFILES),
          new Rule(
              SSLException.class::isInstance,
              "The TLS handshake with a server has failed",
              "Use the certificates and the truststore of the deployed application."),
          new Rule(
              says("Failed to determine a suitable driver")
                  .or(says("Failed to determine suitable jdbc url"))
                  .or(says("must start with \"jdbc\""))
                  .or(says("claims to not accept jdbcUrl")),
              "The URL of the database is missing or invalid",
              CHECK_PROFILES),
          new Rule(
              hasState("08")
                  .or(hasState("57P"))
                  .or(
                      it ->
                          it instanceof SQLException
                              && Causes.of(it).anyMatch(FailureCause::isOfNetwork)),
              "The database is not reachable",
              CHECK_NETWORK),
          new Rule(
              says("Unable to determine Dialect"),
              "The database is not reachable, or has rejected the login",
              CHECK_NETWORK),
          new Rule(
              FailureCause::isOfNetwork,
              "A server that the application needs is not reachable",
              CHECK_NETWORK),
          new Rule(
              says("Could not resolve placeholder"),
              "A property or a variable that the application needs is not set",
              CHECK_PROFILES),
          new Rule(
              BindException.class::isInstance, "A property is missing or invalid", CHECK_PROFILES),
          new Rule(
              ConfigDataNotFoundException.class::isInstance,
              "A configuration file does not exist",
              "Use the files and the working directory of the deployed application."),
          new Rule(
              NoSuchBeanDefinitionException.class::isInstance,
              "A bean that the application needs is missing or ambiguous",
              CHECK_PROFILES));

  private FailureCause() {}

  static Report of(Throwable failure) {
    List<Throwable> causes = Causes.of(failure).toList();
    String where =
        causes.stream()
            .flatMap(
                it ->
                    Stream.ofNullable(
                        it instanceof BeanCreationException bean ? bean.getBeanName() : null))
            .reduce((outer, inner) -> inner)
            .map(" (bean '%s')"::formatted)
            .orElse("");
    return RULES.stream()
        .filter(rule -> causes.stream().anyMatch(rule.matches()))
        .findFirst()
        .map(
            rule ->
                Report.error(
                    ExitCode.FAILED,
                    rule.error() + where,
                    rule.fix() + " The log has the details."))
        .orElseGet(
            () ->
                Report.error(
                    ExitCode.FAILED,
                    "The application failed with " + causes.getLast().getClass().getName() + where,
                    "See the log for the cause. An action needs the same configuration and servers as the deployed application."));
  }

  private static boolean isOfNetwork(Throwable cause) {
    return cause instanceof ConnectException
        || cause instanceof NoRouteToHostException
        || cause instanceof UnknownHostException
        || cause instanceof SocketTimeoutException;
  }

  private static Predicate<Throwable> hasState(String prefix) {
    return it ->
        it instanceof SQLException sql && String.valueOf(sql.getSQLState()).startsWith(prefix);
  }

  private static Predicate<Throwable> says(String text) {
    return it -> String.valueOf(it.getMessage()).contains(text);
  }
}
