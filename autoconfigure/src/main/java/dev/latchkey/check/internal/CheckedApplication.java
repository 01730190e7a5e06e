package dev.latchkey.check.internal;

import dev.latchkey.store.Backend;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * An application that is checked from outside, without starting it.
 *
 * @param directory its working directory
 * @param environmentWith copies its environment, with other values for some properties
 * @param withSecrets its properties, whose references are read on demand
 * @param embeddedStore opens the store that it uses in development
 */
record CheckedApplication(
    Path directory,
    Function<Map<String, Object>, ConfigurableEnvironment> environmentWith,
    ConfigurableEnvironment withSecrets,
    Supplier<Backend> embeddedStore) {}
