package dev.latchkey.autoconfigure.status;

import dev.latchkey.actuate.RotatingCertificates;
import dev.latchkey.autoconfigure.internal.BackendHolder;
import dev.latchkey.env.internal.FollowedLookups;
import dev.latchkey.env.internal.PropertyLookups;
import dev.latchkey.key.rotation.RotationStatus;
import dev.latchkey.secret.LookupStatus;
import dev.latchkey.secret.rotating.internal.RotatingSecrets;
import dev.latchkey.store.Backend;
import dev.latchkey.store.internal.ImportProblems;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.springframework.beans.factory.ObjectProvider;

/** The parts of an application's status that neither its keysets nor its secrets know. */
final class ApplicationStatus {

  private ApplicationStatus() {}

  /** What an operator has to do for the store, or else for the source of a rotating secret. */
  static Optional<String> problem(
      RotationStatus rotation,
      RotatingSecrets secrets,
      RotatingCertificates certificates,
      ObjectProvider<Backend> backend) {
    Optional<String> problem =
        rotation.store().isPresent() || !certificates.status().isEmpty()
            ? backend.getObject().connections().problem().or(backend.getObject().secrets()::problem)
            : Optional.empty();
    return problem.or(
        () ->
            secrets.status().values().stream()
                .map(secret -> secret.reference().prefix())
                .distinct()
                .flatMap(prefix -> secrets.source(prefix).problem().stream())
                .findFirst());
  }

  static RotatingCertificates certificates(ObjectProvider<RotatingCertificates> bean) {
    return bean.getIfAvailable(() -> RotatingCertificates.NONE);
  }

  /** What an operator has to do about what startup has looked up or imported. */
  static Supplier<List<String>> startupProblems(
      ObjectProvider<PropertyLookups> lookups,
      ObjectProvider<BackendHolder> holder,
      ObjectProvider<ImportProblems> imports) {
    Optional<FollowedLookups> followed = followed(lookups);
    Supplier<List<LookupStatus>> lookedUp = lookups(lookups);
    ImportProblems ofImports = imports.getIfAvailable(ImportProblems::new);
    BackendHolder sources = holder.getIfAvailable();
    return () -> {
      List<String> problems = new ArrayList<>(ofImports.all());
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
