package dev.latchkey.vault.internal.secret;

import dev.latchkey.vault.internal.client.PolicyLine;
import dev.latchkey.vault.internal.kv.Mount;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The policy rules for what was read and written during startup. */
final class UsedRules {

  private final Set<PolicyLine> used = ConcurrentHashMap.newKeySet();

  private volatile boolean started;

  void add(PolicyLine rule) {
    if (!started) {
      used.add(rule);
    }
  }

  void addRead(String path) {
    add(PolicyLine.allowing(path, "read"));
  }

  /** Adds the metadata of a secret that startup read. It is first checked later. */
  void addMetadata(Mount mount, String path) {
    if (used.contains(PolicyLine.allowing(mount.apiPath("data", path), "read"))) {
      used.add(PolicyLine.allowing(mount.apiPath("metadata", path), "read"));
    }
  }

  void startupIsOver() {
    started = true;
  }

  List<PolicyLine> all() {
    return used.stream().sorted(Comparator.comparing(PolicyLine::path)).toList();
  }
}
