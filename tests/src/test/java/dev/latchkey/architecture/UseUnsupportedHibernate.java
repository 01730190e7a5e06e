package dev.latchkey.architecture;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.util.Set;
import org.springframework.beans.DirectFieldAccessor;

/** Finds uses of Hibernate's internal types, of its deprecated members, and of private fields. */
final class UseUnsupportedHibernate extends ArchCondition<JavaClass> {

  UseUnsupportedHibernate() {
    super("use internal, deprecated or private parts of Hibernate");
  }

  @Override
  public void check(JavaClass type, ConditionEvents events) {
    Set<Dependency> dependencies = type.getDirectDependenciesFromSelf();
    if (dependencies.stream().noneMatch(each -> isHibernate(each.getTargetClass()))) {
      return;
    }
    dependencies.stream()
        .filter(each -> isUnsupported(each.getTargetClass()))
        .forEach(each -> events.add(SimpleConditionEvent.satisfied(each, each.getDescription())));
    type.getAccessesFromSelf().stream()
        .filter(UseUnsupportedHibernate::isDeprecated)
        .forEach(each -> events.add(SimpleConditionEvent.satisfied(each, each.getDescription())));
  }

  private static boolean isUnsupported(JavaClass type) {
    return isHibernate(type)
        ? type.getName().contains(".internal.")
            || type.isAnnotatedWith("org.hibernate.Internal")
            || type.isAnnotatedWith(Deprecated.class)
        : type.isEquivalentTo(DirectFieldAccessor.class);
  }

  private static boolean isDeprecated(JavaAccess<?> access) {
    return isHibernate(access.getTargetOwner())
        && access.getTarget().isAnnotatedWith(Deprecated.class);
  }

  private static boolean isHibernate(JavaClass type) {
    return type.getName().startsWith("org.hibernate.");
  }
}
