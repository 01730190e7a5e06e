package dev.latchkey.store.internal;

import dev.latchkey.LatchkeyException;

/** The configured store or KMS is in a module that is not on the class path. */
public final class MissingModuleException extends LatchkeyException {

  private static final long serialVersionUID = 1L;

  private final String module;

  public MissingModuleException(String message, String module) {
    super(message, "Add the dependency %s.".formatted(module));
    this.module = module;
  }

  /** The Maven coordinates of the module. */
  public String module() {
    return module;
  }
}
