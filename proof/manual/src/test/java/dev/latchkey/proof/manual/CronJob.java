package dev.latchkey.proof.manual;

import dev.latchkey.internal.Shell;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import org.springframework.util.FileSystemUtils;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Runs the manual's CronJob as Kubernetes would: with its literal arguments, and as a user who can
 * write only to the volume and to a temporary directory. Only root can change the user. For other
 * users, the image and the home are read-only.
 */
record CronJob(Machine machine, Path pod) {

  private static final String USER = "65534";

  Path volume() {
    return pod.resolve("volume");
  }

  /**
   * Copies the jar, its libraries and the login, since the job's user cannot read those of the
   * build.
   */
  void buildImage() throws Exception {
    Path image = Files.createDirectory(pod.resolve("image"));
    Files.copy(machine.directory.resolve("secret-id"), image.resolve("secret-id"));
    Path jar = Files.copy(machine.directory.resolve("shop.jar"), image.resolve("shop.jar"));
    try (FileSystem entries = FileSystems.newFileSystem(jar)) {
      moveLibraries(entries.getPath(JarFile.MANIFEST_NAME), image);
    }
    machine.type(
        Shell.command("cd %s && mkdir volume tmp && chmod -R a-w image", pod)
            + (isRoot() ? " && chown -R %s . && chmod a-w .".formatted(USER) : ""),
        0);
  }

  private static void moveLibraries(Path file, Path image) throws IOException {
    Manifest manifest;
    try (InputStream in = Files.newInputStream(file)) {
      manifest = new Manifest(in);
    }
    List<String> copies = new ArrayList<>();
    for (String each :
        manifest.getMainAttributes().getValue(Attributes.Name.CLASS_PATH).split(" ", -1)) {
      Path library = Path.of(URI.create(each));
      if (Files.exists(library)) {
        Path copy = image.resolve(copies.size() + "-" + library.getFileName());
        FileSystemUtils.copyRecursively(library, copy);
        copies.add(copy.toUri().toString());
      }
    }
    manifest.getMainAttributes().put(Attributes.Name.CLASS_PATH, String.join(" ", copies));
    try (OutputStream out = Files.newOutputStream(file)) {
      manifest.write(out);
    }
  }

  /** Runs the job once, and returns its log. */
  String run() throws Exception {
    Object yaml = new Yaml().load(BackedUpShop.section("In Kubernetes").first("yaml"));
    JsonNode template =
        JsonMapper.shared().valueToTree(yaml).at("/spec/jobTemplate/spec/template/spec");
    JsonNode container = template.at("/containers/0");
    String mount = lastingMount(template);
    return machine.type(
        Shell.command("cd %s/image && ", pod)
            + (isRoot() ? "setpriv --reuid=%1$s --regid=%1$s --clear-groups ".formatted(USER) : "")
            + "env -i SPRING_PROFILES_ACTIVE=prod LATCHKEY_VAULT_APPROLE_SECRETIDFILE=secret-id "
            + Shell.command(
                "%s/bin/java -XX:TieredStopAtLevel=1 -Duser.home=. -Djava.io.tmpdir=../tmp -jar shop.jar ",
                System.getProperty("java.home"))
            + container
                .path("args")
                .valueStream()
                .map(it -> Shell.quote(it.asString().replace(mount, volume().toString())))
                .collect(Collectors.joining(" ")),
        0);
  }

  /** Where the container mounts the volume that outlasts its pod. */
  private static String lastingMount(JsonNode template) {
    List<JsonNode> claims =
        template
            .path("volumes")
            .valueStream()
            .filter(volume -> volume.has("persistentVolumeClaim"))
            .map(volume -> volume.path("name"))
            .toList();
    return template
        .at("/containers/0/volumeMounts")
        .valueStream()
        .filter(mount -> claims.contains(mount.path("name")))
        .findFirst()
        .orElseThrow()
        .path("mountPath")
        .asString();
  }

  private static boolean isRoot() {
    return System.getProperty("user.name").equals("root");
  }
}
