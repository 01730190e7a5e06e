package dev.latchkey.vault.internal.kv;

import dev.latchkey.LatchkeyException;
import dev.latchkey.internal.AccessRefusedException;
import dev.latchkey.internal.PercentEncoding;
import dev.latchkey.vault.internal.client.PolicyLine;
import dev.latchkey.vault.internal.client.VaultAnswer;
import dev.latchkey.vault.internal.client.VaultConnection;
import dev.latchkey.vault.internal.client.VaultErrors;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A mounted secrets engine.
 *
 * @param path path of the mount, without a trailing slash; it can have several segments
 * @param type type of the engine, such as {@code kv} or {@code transit}; {@code auth} for any auth
 *     method
 * @param version version of a KV engine; 1 if Vault reports none
 */
public record Mount(String path, String type, int version) {

  private static final Pattern ROLE =
      Pattern.compile("(?!(?:secret|kv)/)(.+?)/(creds|sts|static-creds?)/.+");

  public boolean isKeyValue() {
    return type.equals("kv") || type.equals("generic");
  }

  public boolean isVersionedKeyValue() {
    return type.equals("kv") && version == 2;
  }

  public boolean holds(String other) {
    return other.equals(path) || other.startsWith(path + "/");
  }

  /**
   * The API path of a secret in this engine.
   *
   * @param area {@code data} or {@code metadata}; KV version 2 only
   */
  public String apiPath(String area, String path) {
    return isVersionedKeyValue() ? "%s/%s/%s".formatted(this.path, area, rest(path)) : path;
  }

  public String rest(String path) {
    return path.substring(this.path.length() + 1);
  }

  /** Looks up the mount of a path, which any valid token may do. */
  public static Mount lookUp(VaultConnection connection, String path) {
    VaultErrors errors =
        connection.errors(
            "find the mount of " + path,
            path,
            "Mount a KV engine (`%s`), or correct the path."
                .formatted(commandToMountKeyValue(connection, firstSegment(path))),
            "read");
    VaultAnswer answer = connection.get("sys/internal/ui/mounts/" + path);
    if (answer.says("preflight capability check")) {
      throw new AccessRefusedException(
          AccessRefusedException.Kind.MOUNT,
          "%s has no secrets engine at %s, or the token's policies allow nothing in it"
              .formatted(connection, path),
          "Correct the mount, which is the first part of the path: `vault secrets list` lists the"
              + " mounts. Or mount an engine: `%s`. Or allow"
                  .formatted(commandToMountKeyValue(connection, firstSegment(path)))
              + " access to it."
              + ifMountIsLonger(path)
              + "\n\n"
              + connection.howToGrant(
                  PolicyLine.allowing(
                      presumed(path).apiPath("data", path.contains("/") ? path : path + "/*"),
                      "read")));
    }
    String mount = answer.body().at("/data/path").asString("");
    if (answer.status() != 200 || !mount.endsWith("/")) {
      throw errors.of(answer);
    }
    // by their types, auth methods such as aws and ldap look like secrets engines
    boolean isAuthMethod = answer.body().at("/data/accessor").asString("").startsWith("auth_");
    return new Mount(
        PercentEncoding.encode(mount.substring(0, mount.length() - 1)),
        isAuthMethod ? "auth" : answer.body().at("/data/type").asString(""),
        answer.body().at("/data/options/version").asInt(1));
  }

  static String commandToMountKeyValue(VaultConnection connection, String mount) {
    return connection.address().command("secrets enable", "-path=%s -version=2 kv", mount);
  }

  /** The policy to add presumes a mount with one segment. */
  private static String ifMountIsLonger(String path) {
    int last = path.lastIndexOf('/');
    return path.indexOf('/') == last
        ? ""
        : " If the mount is longer than '%s', such as %s, the policy needs 'data/' after all of it, as in %2$s/data%s."
            .formatted(firstSegment(path), path.substring(0, last), path.substring(last));
  }

  /**
   * Fails if there is no engine of a type at a path.
   *
   * @param enable the arguments that enable it, after the path
   */
  public static void require(VaultConnection connection, String path, String type, String enable) {
    VaultAnswer answer = connection.get("sys/internal/ui/mounts/" + path);
    String found = answer.body().at("/data/type").asString("");
    if (answer.isDenied()) {
      throw new LatchkeyException(
          "%s has no secrets engine at %s".formatted(connection, path),
          "Mount it: `%s`."
              .formatted(
                  connection.address().command("secrets enable", "-path=%s " + enable, path)));
    }
    if (answer.status() == 200 && !found.equals(type)) {
      throw new LatchkeyException(
          "The engine at %s in %s is of type '%s', not '%s'"
              .formatted(path, connection, found, type),
          "Mount one at another path: `vault secrets enable -path=... %s`.".formatted(enable));
    }
  }

  /**
   * The mount that a path suggests, before Vault is asked: the path of a role ends in {@code
   * creds/<role>} or the like, and everything else is taken for KV version 2.
   */
  public static Mount presumed(String path) {
    Matcher role = ROLE.matcher(path);
    return role.matches()
        ? new Mount(role.group(1), "", 0)
        : new Mount(firstSegment(path), "kv", 2);
  }

  /** Whether a path of an engine of roles suggests leased credentials. */
  public static boolean presumesLease(String path) {
    Matcher role = ROLE.matcher(path);
    return role.matches() && !role.group(2).startsWith("static-");
  }

  private static String firstSegment(String path) {
    int slash = path.indexOf('/');
    return slash < 0 ? path : path.substring(0, slash);
  }
}
