package dev.latchkey.env.internal;

import dev.latchkey.secret.SecretReference;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextRefreshedEvent;

/** The references that were looked up during startup. Later ones must not extend a policy. */
final class StartupReferences implements ApplicationListener<ContextRefreshedEvent> {

  private final Set<SecretReference> references = new CopyOnWriteArraySet<>();
  private volatile boolean over;

  void add(SecretReference reference) {
    if (!over) {
      references.add(reference);
    }
  }

  List<SecretReference> all() {
    return List.copyOf(references);
  }

  @Override
  public void onApplicationEvent(ContextRefreshedEvent event) {
    over = true;
  }
}
