package dev.latchkey.autoconfigure.status;

import dev.latchkey.actuate.RotatingCertificates;
import dev.latchkey.autoconfigure.internal.BackendHolder;
import dev.latchkey.env.internal.FollowedLookups;
import dev.latchkey.env.internal.PropertyLookups;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemKind;
import dev.latchkey.internal.problem.ProblemSource;
import dev.latchkey.internal.problem.Subject;
import dev.latchkey.key.rotation.internal.column.ColumnStatusSource;
import dev.latchkey.secret.LookupStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.springframework.beans.factory.ObjectProvider;

/** The parts of an application's status that neither its keysets nor its secrets know. */
final class ApplicationStatus {

  private static final ProblemKind CERTIFICATE = ProblemKind.warning("certificate");

  private ApplicationStatus() {}

  /** The problems of certificates. An application's own implementation has them only as text. */
  static ProblemSource problemsOf(RotatingCertificates certificates) {
    if (certificates instanceof ProblemSource source) {
      return source;
    }
    return () ->
        certificates.status().entrySet().stream()
            .flatMap(
                each ->
                    each.getValue().problems().stream()
                        .map(CERTIFICATE::reported)
                        .map(it -> it.about(Subject.certificate(each.getKey()))))
            .toList();
  }

  static ColumnStatusSource columns(ObjectProvider<ColumnStatusSource> beans) {
    return keyset -> beans.orderedStream().flatMap(each -> each.columns(keyset).stream()).toList();
  }

  static RotatingCertificates certificates(ObjectProvider<RotatingCertificates> bean) {
    return bean.getIfAvailable(() -> RotatingCertificates.NONE);
  }

  /** What an operator has to do about what startup has looked up. */
  static ProblemSource lookupProblems(
      ObjectProvider<PropertyLookups> lookups, ObjectProvider<BackendHolder> holder) {
    Optional<FollowedLookups> followed = followed(lookups);
    Supplier<List<LookupStatus>> lookedUp = lookups(lookups);

    BackendHolder sources = holder.getIfAvailable();
    return () -> {
      List<Problem> problems = new ArrayList<>();
      if (sources != null) {
        sources.pinned().forEach(each -> problems.addAll(PinnedProblems.of(each, lookedUp)));
      }
      followed.map(FollowedLookups::problems).ifPresent(problems::addAll);
      return problems;
    };
  }

  static Optional<FollowedLookups> followed(ObjectProvider<PropertyLookups> lookups) {
    return Optional.ofNullable(lookups.getIfAvailable()).flatMap(PropertyLookups::followed);
  }

  /** What the application looked up; nothing in a context that resolves no references. */
  static Supplier<List<LookupStatus>> lookups(ObjectProvider<PropertyLookups> lookups) {
    PropertyLookups answering = lookups.getIfAvailable();
    return answering == null ? List::of : answering::status;
  }
}
