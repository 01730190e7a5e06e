package dev.latchkey.key.document.internal;

import dev.latchkey.key.KeysetMetadata;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.internal.TinkKeys;
import java.util.List;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Prepares Tink and Jackson for the first keyset, while startup does other work. They load about
 * 250 classes for it. Nothing waits for this work, since opening a keyset does whatever is left.
 */
public final class KeysetPreloading {

  private static final Logger logger = LoggerFactory.getLogger(KeysetPreloading.class);

  private KeysetPreloading() {}

  /**
   * Starts the work for the templates of an application, unless one of them needs a security
   * provider. The application may have yet to add that provider.
   */
  public static void begin(List<KeysetTemplate> templates, Executor executor) {
    if (!templates.isEmpty() && templates.stream().noneMatch(KeysetTemplate::needsProvider)) {
      executor.execute(() -> load(templates));
    }
  }

  private static void load(List<KeysetTemplate> templates) {
    try {
      templates.forEach(TinkKeys::register);
      Object unused = DocumentJson.COMPACT.readerFor(KeysetMetadata.class);
    } catch (RuntimeException | LinkageError ex) { // opening a keyset reports it
      logger.debug("The classes for keysets were not loaded ahead of their use", ex);
    }
  }
}
