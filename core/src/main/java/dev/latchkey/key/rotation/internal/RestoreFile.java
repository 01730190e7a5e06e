package dev.latchkey.key.rotation.internal;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.latchkey.internal.Shell;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.Remedy;
import dev.latchkey.internal.problem.Request;
import dev.latchkey.internal.problem.Text;
import dev.latchkey.key.rotation.internal.data.InstanceName;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A file whose creation requests {@code restore}, so that an operator can reach an instance without
 * an endpoint. Each name counts once, and only for a user who could read the process's memory
 * anyway.
 */
final class RestoreFile {

  private static final Logger logger = LoggerFactory.getLogger(RestoreFile.class);

  private @Nullable Path offered;

  /** Adds the command to a problem that asks for {@code restore}. */
  synchronized Problem offerIn(Problem problem) {
    Remedy remedy = problem.remedy();
    if (!remedy.requests().contains(Request.restore())) {
      return problem;
    }
    if (offered == null) {
      offered =
          Path.of(System.getProperty("java.io.tmpdir"), "latchkey-restore-" + UUID.randomUUID())
              .toAbsolutePath();
    }
    Text where =
        Text.of(
            "For this instance, run the command on %s as the application's user or root. If its endpoint allows actions, you can %s instead.",
            InstanceName.get(), Request.restore());
    if (File.separatorChar == '/') { // the second option ends that JVM before it takes memory
      where =
          where.then(
              Text.of(
                  "In a container without a shell, the command is `%s`.",
                  Shell.command(
                      "/proc/%s/exe -Xlog:gc:file=%s -Xlog:help",
                      ProcessHandle.current().pid(), offered)));
    }
    String command = (File.separatorChar == '/' ? "touch " : "New-Item ") + Shell.quote(offered);
    return problem.with(
        new Remedy(false, remedy.text().then(where), List.of(command), List.of(), remedy.risks()));
  }

  /** Makes the name invalid, so that a late command cannot undo a later deletion. */
  synchronized void withdraw() {
    offered = null;
  }

  /** Returns whether an operator has created the file, and removes it. */
  synchronized boolean take() {
    Path file = offered;
    if (file == null || !Files.exists(file, NOFOLLOW_LINKS)) {
      return false;
    }
    withdraw();
    try {
      if (isOfRoot(file) || isOfThisUser(file)) {
        boolean ignored = file.toFile().delete(); // only root may delete its file from /tmp
        return true;
      }
      logger.warn("Ignoring {}: it belongs neither to the application's user nor to root", file);
    } catch (IOException ex) {
      logger.warn("Ignoring {}: cannot check its owner ({})", file, ex.toString());
    }
    return false;
  }

  private static boolean isOfRoot(Path file) throws IOException {
    return file.getFileSystem().supportedFileAttributeViews().contains("unix")
        && Files.getAttribute(file, "unix:uid", NOFOLLOW_LINKS).equals(0);
  }

  /** Compares with a new file, since the user of a container may have no name. */
  private static boolean isOfThisUser(Path file) throws IOException {
    Path own = Files.createFile(file.resolveSibling("latchkey-" + UUID.randomUUID()));
    try {
      return Files.getOwner(own).equals(Files.getOwner(file, NOFOLLOW_LINKS));
    } finally {
      Files.delete(own);
    }
  }
}
