package dev.latchkey.jpa.query.internal;

import jakarta.persistence.metamodel.IdentifiableType;
import jakarta.persistence.metamodel.SingularAttribute;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import org.hibernate.metamodel.mapping.EntityIdentifierMapping;
import org.hibernate.query.sqm.tree.domain.SqmPath;
import org.hibernate.query.sqm.tree.domain.SqmTreatedPath;
import org.hibernate.spi.NavigablePath;

/**
 * The rows whose identity is among what a query makes distinct or groups by. One row has one
 * ciphertext, so comparing its ciphertexts gives the same result as comparing its values.
 */
final class RowIdentity {

  private final Set<NavigablePath> rows = new HashSet<>();

  RowIdentity(Collection<?> compared) {
    for (Object each : compared) {
      if (each instanceof SqmPath<?> path) {
        if (path.getReferencedPathSource().getPathType() instanceof IdentifiableType) {
          rows.add(untreated(path).getNavigablePath());
        } else if (path.getLhs() != null && isWholeId(path, path.getLhs())) {
          rows.add(untreated(path.getLhs()).getNavigablePath());
        }
      }
    }
  }

  private static boolean isWholeId(SqmPath<?> path, SqmPath<?> owner) {
    String name = path.getReferencedPathSource().getPathName();
    return name.equals(EntityIdentifierMapping.ID_ROLE_NAME)
        || (owner.getResolvedModel().getPathType() instanceof IdentifiableType<?> entity
            && entity.hasSingleIdAttribute()
            && entity.getSingularAttributes().stream()
                .anyMatch(each -> each.isId() && each.getName().equals(name)));
  }

  /** Whether a path leads from one of the rows to a single value. */
  boolean decides(Object node) {
    if (!(node instanceof SqmPath<?> given)) {
      return false;
    }
    SqmPath<?> path = untreated(given);
    SqmPath<?> owner = path.getLhs();
    return rows.contains(path.getNavigablePath())
        || (owner != null
            && owner
                    .getResolvedModel()
                    .findSubPathSource(path.getReferencedPathSource().getPathName(), true)
                instanceof SingularAttribute
            && decides(owner));
  }

  private static SqmPath<?> untreated(SqmPath<?> path) {
    return path instanceof SqmTreatedPath<?, ?> treated
        ? untreated(treated.getWrappedPath())
        : path;
  }
}
