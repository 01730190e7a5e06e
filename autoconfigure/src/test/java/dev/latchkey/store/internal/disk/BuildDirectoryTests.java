package dev.latchkey.store.internal.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BuildDirectoryTests {

  @TempDir private Path root;

  @ParameterizedTest
  @CsvSource({
    "target/classes,                  pom.xml,                true",
    "my shop/target/classes,          my shop/pom.xml,        true",
    "build/classes/java/main,         build.gradle,           true",
    "build/classes/kotlin/main,       build.gradle.kts,       true",
    "app/build/classes/java/main,     app/src/main/Shop.java, true",
    "bin/main,                        build.gradle,           true",
    "out/production/classes,          build.gradle,           true",
    "target/classes,                  Dockerfile,             false",
    "app/classes,                     app/pom.xml,            false",
    "workspace/BOOT-INF/classes,      workspace/pom.xml,      false",
    "target/dependency/BOOT-INF/classes, pom.xml,             false"
  })
  void isUsedWhenClassesAreWhereABuildPutsThem(String classes, String file, boolean used)
      throws IOException {
    create(file);

    assertThat(isUsedWith(Files.createDirectories(root.resolve(classes)))).isEqualTo(used);
  }

  @Test
  void isNotUsedByTheJarNextToIt() throws IOException {
    assertThat(isUsedWith(jarInAProject("lib/other.jar"))).isFalse();
  }

  @Test
  void isUsedWhenAnIdeNamesItInAManifest() throws IOException {
    assertThat(isUsedWith(jarInAProject("classes/"))).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "shop,       target/shop.jar,         shop/pom.xml,            true",
    "shop,       build/libs/shop.jar,     shop/build.gradle.kts,   true",
    "shop,       app/target/shop.jar,     shop/pom.xml shop/app/pom.xml, true",
    "shop,       app/build/libs/shop.jar, shop/settings.gradle shop/app/src/main/A.java, true",
    "shop,       shop.jar,                shop/pom.xml,            false",
    "releases/1, target/shop.jar,         releases/1/Procfile,     false",
    "releases/1, ../../target/shop.jar,   pom.xml releases/1/a,    false",
    "opt,        shop/target/shop.jar,    opt/shop/pom.xml,        false",
    "shop/target, shop.jar,               shop/pom.xml,            false"
  })
  void hasThePackageOnlyOfAProcessThatStartsInTheProject(
      String workingDirectory, String jar, String files, boolean inProject) throws IOException {
    for (String file : files.split(" ", -1)) {
      create(file);
    }

    assertThat(BuildDirectory.hasPackage(jar, root.resolve(workingDirectory))).isEqualTo(inProject);
  }

  private Path jarInAProject(String classPath) throws IOException {
    create("pom.xml");
    create("target/classes/Shop.class");
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest.getMainAttributes().put(Attributes.Name.CLASS_PATH, classPath);
    Path jar = root.resolve("target/shop.jar");
    new JarOutputStream(Files.newOutputStream(jar), manifest).close();
    return jar;
  }

  private void create(String file) throws IOException {
    Files.createDirectories(root.resolve(file).getParent());
    Files.createFile(root.resolve(file));
  }

  private static boolean isUsedWith(Path entry) throws IOException {
    try (URLClassLoader loader = new URLClassLoader(new URL[] {entry.toUri().toURL()}, null)) {
      return BuildDirectory.isUsedBy(loader);
    }
  }
}
