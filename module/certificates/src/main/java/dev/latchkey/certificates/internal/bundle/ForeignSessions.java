package dev.latchkey.certificates.internal.bundle;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSessionContext;
import org.jspecify.annotations.Nullable;

/**
 * The session caches of clients that build their own context from a bundle's managers, as Reactor
 * Netty does. A resumed session asks no manager: it would keep the old certificate in use, and a
 * removed CA accepted.
 *
 * <p>A cache is reachable only through a session in it, and only after that session's handshake.
 */
final class ForeignSessions {

  /** Failed handshakes never reach a cache. One session per cache is enough to find it. */
  private static final int MAX_HANDSHAKES = 256;

  private final Deque<SSLSession> handshakes = new ArrayDeque<>();
  private final Set<SSLSessionContext> caches = Collections.newSetFromMap(new WeakHashMap<>());
  private final OpenSslSessions openSsl = new OpenSslSessions();
  private long expiredUntil;
  private volatile boolean hasLostIssuer;

  /** Notes a session that is being negotiated. */
  synchronized void add(@Nullable SSLSession session) {
    if (session == null) {
      return;
    }
    if (OpenSslSessions.owns(session)) {
      openSsl.add(session);
      return;
    }
    if (handshakes.size() == MAX_HANDSHAKES) {
      findCaches();
    }
    if (handshakes.size() == MAX_HANDSHAKES) {
      handshakes.removeFirst();
    }
    handshakes.addLast(session);
  }

  /** Notes a client's session whose handshake has ended, where a library reports that. */
  void established(SSLSession session) {
    openSsl.established(session);
  }

  /** Whether a session may belong to a peer whose issuer is no longer trusted. */
  boolean hasLostIssuer() {
    return hasLostIssuer;
  }

  /** Keeps all sessions that have begun from being resumed. Open connections are not affected. */
  void expire(boolean losesIssuer) {
    if (losesIssuer) {
      hasLostIssuer = true;
    }
    openSsl.expire();
    synchronized (this) {
      expiredUntil = System.currentTimeMillis();
    }
    sweep();
  }

  /** Applies the last expiry again, to the sessions that have reached a cache since. */
  void sweep() {
    List<SSLSessionContext> known;
    long until;
    synchronized (this) {
      findCaches();
      known = List.copyOf(caches);
      until = expiredUntil;
    }
    for (SSLSessionContext cache : known) {
      for (byte[] id : Collections.list(cache.getIds())) {
        SSLSession session = cache.getSession(id);
        if (session != null && session.getCreationTime() <= until) {
          session.invalidate();
        }
      }
    }
  }

  private void findCaches() {
    for (Iterator<SSLSession> each = handshakes.iterator(); each.hasNext(); ) {
      SSLSessionContext cache = each.next().getSessionContext();
      if (cache != null) {
        caches.add(cache);
        each.remove();
      }
    }
  }
}
