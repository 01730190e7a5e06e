package dev.latchkey.certificates.internal.bundle;

import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSessionContext;

/**
 * The session caches of Netty's clients on OpenSSL. There, each resumption yields a session that
 * looks new, so a busy client always has one under way that outlasts any sweep. Instead, a cache
 * stores nothing for a moment after an update, and again if an earlier session still turns up.
 */
final class OpenSslSessions {

  private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** Netty passes the values of a session on to those that resume it. */
  private static final String UPDATES = OpenSslSessions.class.getName();

  private final Set<SSLSessionContext> caches = Collections.newSetFromMap(new WeakHashMap<>());
  private final Map<SSLSessionContext, Integer> pausedSizes = new WeakHashMap<>();
  private long pausedAt;
  private final AtomicLong updates = new AtomicLong();

  /**
   * Whether a session belongs to Netty's OpenSSL engine. Compares names, since some libraries have
   * a copy of Netty in another package.
   */
  static boolean owns(SSLSession session) {
    SSLSessionContext cache = session.getSessionContext();
    return cache != null && cache.getClass().getName().contains("netty.handler.ssl.");
  }

  /** Notes a session that is negotiated in full. */
  synchronized void add(SSLSession session) {
    session.putValue(UPDATES, updates.get());
    caches.add(session.getSessionContext());
    resumeCaching();
  }

  /** Notes a session whose handshake has just ended. */
  void established(SSLSession session) {
    if (session.getValue(UPDATES) instanceof Long seen && seen != updates.get()) {
      pause();
    }
  }

  synchronized void expire() {
    updates.incrementAndGet();
    pause();
  }

  private synchronized void pause() {
    pausedAt = System.nanoTime();
    for (SSLSessionContext cache : caches) {
      pausedSizes.putIfAbsent(cache, cache.getSessionCacheSize());
      cache.setSessionCacheSize(0); // unlike the JDK, Netty takes that literally
    }
  }

  private void resumeCaching() {
    if (System.nanoTime() - pausedAt > PAUSE_NANOS) {
      pausedSizes.forEach(SSLSessionContext::setSessionCacheSize);
      pausedSizes.clear();
    }
  }
}
