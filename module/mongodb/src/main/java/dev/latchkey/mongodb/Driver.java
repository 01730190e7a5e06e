package dev.latchkey.mongodb;

import com.mongodb.MongoClientSettings;
import java.io.Closeable;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The operations that differ between the blocking and the reactive driver. */
interface Driver<C extends Closeable> {

  Class<C> type();

  /** Returns the settings of a client, or null if the driver has not created the client. */
  @Nullable MongoClientSettings settings(C client);

  C create(MongoClientSettings settings);

  /** Whether a method that returns this type sends nothing yet, such as one for a collection. */
  boolean isLazy(Class<?> type);

  /** Performs a call that may send commands, and repeats it after a rejection if that is safe. */
  @Nullable Object execute(Object facade, Call call, Supplier<Attempt> first);
}
