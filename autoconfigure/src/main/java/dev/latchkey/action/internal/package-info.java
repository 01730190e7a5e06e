/**
 * Performs one action from the application's command line, instead of starting the application.
 *
 * <p>{@link ActionRunListener} detects the action, {@link ActionLaunch} keeps the application from
 * starting, and {@link Action} performs the action. {@link TrainingLaunch} gives a training run the
 * same protection of the database.
 *
 * <p>In a hierarchy of contexts, the first context with Latchkey performs the action. A parent
 * without Latchkey starts no lifecycle beans, but does call its runners, listeners and scheduled
 * methods.
 */
@NullMarked
package dev.latchkey.action.internal;

import org.jspecify.annotations.NullMarked;
