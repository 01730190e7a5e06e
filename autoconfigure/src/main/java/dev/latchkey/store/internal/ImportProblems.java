package dev.latchkey.store.internal;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** The imports that startup had to leave out. They stay so until the configuration changes. */
public final class ImportProblems {

  private final List<String> texts = new CopyOnWriteArrayList<>();

  public void add(String problem) {
    texts.add(problem);
  }

  public List<String> all() {
    return List.copyOf(texts);
  }
}
