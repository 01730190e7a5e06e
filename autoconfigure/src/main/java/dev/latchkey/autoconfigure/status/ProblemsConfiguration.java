package dev.latchkey.autoconfigure.status;

import dev.latchkey.actuate.RotatingCertificates;
import dev.latchkey.actuate.RotationOperations;
import dev.latchkey.actuate.internal.text.CurlCommands;
import dev.latchkey.actuate.internal.text.JarCommands;
import dev.latchkey.autoconfigure.internal.BackendHolder;
import dev.latchkey.autoconfigure.internal.RefreshProperties;
import dev.latchkey.env.internal.PropertyLookups;
import dev.latchkey.follow.internal.Followers;
import dev.latchkey.internal.Purpose;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemList;
import dev.latchkey.internal.problem.ProblemSource;
import dev.latchkey.internal.problem.Request;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.key.rotation.internal.column.ColumnStatusSource;
import dev.latchkey.property.internal.ProcessPurpose;
import dev.latchkey.secret.rotating.internal.RotatingSecrets;
import dev.latchkey.store.Backend;
import java.util.List;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.ConfigurableEnvironment;

/** The list of problems, and its log. Needs neither the actuator nor Micrometer. */
@Configuration(proxyBeanMethods = false)
final class ProblemsConfiguration {

  @Bean
  StoreProblems latchkeyStoreProblems(
      RotationService rotation,
      RotatingSecrets secrets,
      ObjectProvider<RotatingCertificates> certificates,
      ObjectProvider<Backend> backend) {
    return new StoreProblems(
        rotation, secrets, ApplicationStatus.certificates(certificates), backend);
  }

  @Bean
  ProblemList latchkeyProblems(
      StoreProblems latchkeyStoreProblems,
      RotationService rotation,
      RotatingSecrets secrets,
      ObjectProvider<RotatingCertificates> certificates,
      ObjectProvider<PropertyLookups> lookups,
      ObjectProvider<BackendHolder> holder,
      ConfigurableEnvironment environment) {
    boolean takesRequests =
        ProcessPurpose.in(environment) == Purpose.SERVICE && CurlCommands.areAllowedIn(environment);
    return new ProblemList(
        List.of(
            latchkeyStoreProblems,
            rotation,
            secrets,
            ApplicationStatus.problemsOf(ApplicationStatus.certificates(certificates)),
            ApplicationStatus.lookupProblems(lookups, holder)),
        problem -> {
          Problem due = rotation.unlessRunProceeds(problem);
          return takesRequests && due.remedy().requests().stream().noneMatch(Request::needsJar)
              ? due
              : JarCommands.in(environment).advise(due);
        });
  }

  /** Creates the operations lazily. Only the endpoint and the actions of the jar need them. */
  @Bean
  @Lazy
  RotationOperations latchkeyRotationOperations(
      ProblemList latchkeyProblems,
      ObjectProvider<ColumnStatusSource> columns,
      RotationService rotation,
      RotatingSecrets secrets,
      ObjectProvider<RotatingCertificates> certificates,
      ObjectProvider<PropertyLookups> lookups,
      ConfigurableApplicationContext context) {
    return new RotationOperations(
        latchkeyProblems,
        ApplicationStatus.columns(columns),
        rotation,
        secrets,
        ApplicationStatus.certificates(certificates),
        ApplicationStatus.lookups(lookups),
        context);
  }

  /** Finds the sources once, so that a scrape creates no bean, and a source may use any bean. */
  @Bean
  SmartInitializingSingleton latchkeyProblemSources(
      ProblemList latchkeyProblems, ListableBeanFactory beans) {
    return () ->
        beans
            .getBeansOfType(
                ProblemSource.class, /* includeNonSingletons= */ false, /* allowEagerInit= */ false)
            .values()
            .forEach(latchkeyProblems::add);
  }

  @Bean
  ProblemWatch latchkeyProblemWatch(
      ProblemList latchkeyProblems, Followers latchkeyFollowers, RefreshProperties refresh) {
    return new ProblemWatch(latchkeyProblems, latchkeyFollowers, refresh.interval());
  }
}
