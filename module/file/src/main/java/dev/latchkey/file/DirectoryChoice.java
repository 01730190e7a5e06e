package dev.latchkey.file;

import dev.latchkey.file.internal.FileStore;
import dev.latchkey.property.internal.EffectiveProperty;
import dev.latchkey.property.internal.StoreChoice;
import dev.latchkey.store.StoreContext;
import dev.latchkey.store.internal.disk.ApplicationClass;
import dev.latchkey.store.internal.disk.BuildDirectory;
import dev.latchkey.store.internal.disk.Disks;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Chooses the directory of the embedded store. A build tool and the command run in the module of an
 * application, but an IDE may start it in the root of the repository. All must find the same store.
 *
 * @param used absolute, or relative to the working directory
 * @param hidden the module's store, if one in the working directory is used instead
 */
record DirectoryChoice(Path used, @Nullable Path hidden) {

  static DirectoryChoice of(StoreContext context, Path workingDirectory) {
    Path named =
        context.bind(FileStoreProperties.PREFIX, FileStoreProperties.class).directoryPath();
    ApplicationClass main = context.registered(ApplicationClass.class);
    if (main == null || isConfigured(context)) {
      return new DirectoryChoice(named, null);
    }
    Path here = workingDirectory.resolve(named);
    Path ofModule =
        BuildDirectory.moduleOf(main, workingDirectory).orElse(workingDirectory).resolve(named);
    if (Disks.realPath(ofModule).equals(Disks.realPath(here))) {
      return new DirectoryChoice(named, null);
    }
    return FileStore.existsIn(here)
        ? new DirectoryChoice(here, FileStore.existsIn(ofModule) ? ofModule : null)
        : new DirectoryChoice(ofModule, null);
  }

  static boolean isConfigured(StoreContext context) {
    return EffectiveProperty.find(StoreChoice.DIRECTORY, context.environment()).isPresent();
  }

  void warnOfHiddenStore() {
    if (hidden != null) {
      LoggerFactory.getLogger(FileStore.class)
          .warn(
              "Using the embedded store at {}, although the application's module has its own at {}, with other keys and secrets. Move the store that you do not need out of the project, or choose one with latchkey.store.file.directory",
              used,
              hidden);
    }
  }
}
