package dev.latchkey.property.internal;

import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.context.support.DefaultLifecycleProcessor;
import org.springframework.core.SpringProperties;

/**
 * Judges whether a process is a <em>training run</em>, which starts the application only so that
 * the JVM can write a cache of its classes. One sign proves nothing: a job that only migrates also
 * exits after the refresh, and an instance can write a cache while it serves.
 *
 * @param exit the value of {@code spring.context.exit}, which Spring does not take from the
 *     application's properties
 * @param options the options of the JVM, including those from variables and argument files
 */
public record TrainingSigns(@Nullable String exit, Supplier<List<String>> options) {

  public static TrainingSigns ofThisProcess() {
    return new TrainingSigns(
        SpringProperties.getProperty(DefaultLifecycleProcessor.EXIT_PROPERTY_NAME),
        () -> ManagementFactory.getRuntimeMXBean().getInputArguments());
  }

  /** Returns whether Spring exits after the refresh, and the JVM then writes a cache. */
  public boolean areBothPresent() {
    return DefaultLifecycleProcessor.ON_REFRESH_VALUE.equalsIgnoreCase(exit)
        && (valueOf("AOTCacheOutput").isPresent()
            || valueOf("AOTMode").filter("record"::equals).isPresent()
            || valueOf("ArchiveClassesAtExit").isPresent());
  }

  /** The last value of an option counts. Those from {@code -XX:Flags} have no prefix. */
  private Optional<String> valueOf(String option) {
    return options.get().reversed().stream()
        .filter(it -> it.startsWith("-XX:" + option + "=") || it.startsWith(option + "="))
        .map(it -> it.substring(it.indexOf('=') + 1))
        .findFirst()
        .filter(value -> !value.isEmpty());
  }
}
