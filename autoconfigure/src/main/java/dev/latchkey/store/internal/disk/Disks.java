package dev.latchkey.store.internal.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.cloud.CloudPlatform;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Judges whether a file outlasts the instance that writes it: the embedded store, a key file or a
 * backup.
 *
 * @param platform the platform that Spring Boot detects, if any
 * @param inContainer whether other evidence shows that the root file system is discarded
 * @param onFargate whether this is a task on AWS Fargate, whose bind mounts are removed with it, as
 *     are its EBS volumes by default
 * @param platformName the name of any platform, also of one that Spring Boot does not detect. Other
 *     containers may keep their disk, so only a platform's is refused
 */
public record Disks(
    @Nullable CloudPlatform platform,
    boolean inContainer,
    Mounts mounts,
    boolean onFargate,
    @Nullable String platformName) {

  public Disks(@Nullable CloudPlatform platform, boolean inContainer, Mounts mounts) {
    this(platform, inContainer, mounts, false, platform == null ? null : platform.name());
  }

  /** The disks of this process; empty unless it is a server, whose files have to last. */
  public static Optional<Disks> ofDeployment(
      ConfigurableEnvironment environment, Map<String, String> variables) {
    if (ProcessKind.of(environment) != ProcessKind.SERVER) {
      return Optional.empty();
    }
    Mounts mounts = Mounts.current();
    CloudPlatform platform = ProcessKind.platform(environment);
    return Optional.of(
        new Disks(
            platform,
            Containers.discardDisk(variables, Files::exists, mounts),
            mounts,
            Containers.isFargate(variables),
            platform == null ? Containers.hostedOn(variables) : platform.name()));
  }

  /** Returns whether a configured directory is meant to be lost, as in a preview. */
  public static boolean isThrowaway(Path directory) {
    return directory.isAbsolute()
        && realPath(directory).startsWith(realPath(Path.of(System.getProperty("java.io.tmpdir"))));
  }

  /** Whether a file, which need not exist yet, is lost with this container or at a reboot. */
  public boolean discard(Path file) {
    return certainlyDiscard(file) || (onFargate && !mounts.isOnNetwork(realPath(file)));
  }

  /**
   * Whether that holds without a doubt, as a refusal requires. A task on Fargate can be configured
   * to keep an EBS volume, which the process cannot see.
   */
  public boolean certainlyDiscard(Path file) {
    Path real = realPath(file);
    return areReplaced() ? !canHaveVolumes() || !mounts.isOnVolume(real) : mounts.isTemporary(real);
  }

  /** Whether the next instance gets a new root file system. */
  public boolean areReplaced() {
    return platform != null || inContainer || onFargate;
  }

  /** Heroku has no volumes, whatever it mounts. */
  public boolean canHaveVolumes() {
    return platform != CloudPlatform.HEROKU;
  }

  /** The real path, as far as the file exists. */
  public static Path realPath(Path path) {
    Path absolute = path.toAbsolutePath().normalize();
    try {
      return absolute.toRealPath();
    } catch (IOException ex) {
      Path parent = absolute.getParent();
      return parent == null ? absolute : realPath(parent).resolve(absolute.getFileName());
    }
  }
}
