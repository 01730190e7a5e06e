package dev.latchkey.warmup.internal;

import dev.latchkey.internal.DaemonThreads;
import dev.latchkey.property.internal.EffectiveProperty;
import java.util.List;
import java.util.concurrent.Executor;
import org.slf4j.LoggerFactory;
import org.springframework.core.NativeDetector;
import org.springframework.core.env.Environment;
import org.springframework.core.io.support.SpringFactoriesLoader;

/** Starts the {@link WarmUp warm-ups} of all modules. */
public final class WarmUps {

  /** The system property that turns off Spring Boot's own preinitialization. */
  private static final String IGNORE = "spring.backgroundpreinitializer.ignore";

  private WarmUps() {}

  /** Starts those that are useful for an application, and returns immediately. */
  public static void startFor(Environment environment) {
    if (canSaveTime(Runtime.getRuntime().availableProcessors())) {
      start(all(), environment, WarmUps::inBackground);
    }
  }

  /** Starts one that is useful for every application, and returns immediately. */
  public static void start(Runnable warmUp) {
    if (canSaveTime(Runtime.getRuntime().availableProcessors())) {
      inBackground(() -> run(warmUp));
    }
  }

  private static void inBackground(Runnable task) {
    DaemonThreads.named("latchkey-warm-up").newThread(task).start();
  }

  /** A single processor would do the work twice, and a native image loads no classes. */
  static boolean canSaveTime(int processors) {
    return processors > 1 && !NativeDetector.inNativeImage() && !Boolean.getBoolean(IGNORE);
  }

  /** Returns the warm-ups of the modules on the class path. */
  public static List<WarmUp> all() {
    return SpringFactoriesLoader.loadFactories(WarmUp.class, WarmUp.class.getClassLoader());
  }

  static void start(List<WarmUp> all, Environment environment, Executor executor) {
    if (EffectiveProperty.isSetTo("latchkey.enabled", "false", environment)) {
      return;
    }
    for (WarmUp each : all) {
      if (each.isUseful(environment)) {
        executor.execute(() -> run(each));
      }
    }
  }

  private static void run(Runnable warmUp) {
    try {
      warmUp.run();
    } catch (RuntimeException | LinkageError ex) {
      // if it matters, startup fails in the same way and reports it
      LoggerFactory.getLogger(WarmUps.class).debug("Warm-up failed", ex);
    }
  }
}
