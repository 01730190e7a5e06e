package dev.latchkey.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.latchkey.LatchkeyException;
import dev.latchkey.file.internal.FileStore;
import dev.latchkey.file.internal.Host;
import dev.latchkey.internal.Purpose;
import dev.latchkey.property.internal.ProcessPurpose;
import dev.latchkey.store.Connections;
import dev.latchkey.store.StoreContext;
import dev.latchkey.store.internal.disk.ApplicationClass;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.bootstrap.BootstrapRegistry.InstanceSupplier;
import org.springframework.boot.bootstrap.DefaultBootstrapContext;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.core.io.ClassPathResource;
import org.springframework.mock.env.MockEnvironment;

/** A repository with several modules, whose applications an IDE starts in its root. */
@ExtendWith(OutputCaptureExtension.class)
final class DirectoryChoiceTests {

  private final MockEnvironment environment = new MockEnvironment();
  private Path home;
  private Path root;
  private Path shop;

  @BeforeEach
  void createRepository(@TempDir Path directory) throws IOException {
    home = Files.createDirectory(directory.toRealPath().resolve("home"));
    root = home.resolveSibling("my repository");
    shop = root.resolve("shop");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "target/classes",
        "build/classes/kotlin/main",
        "out/production/classes",
        "target/test-classes"
      })
  void givesEachModuleOneStoreWhereverItStarts(String classes, CapturedOutput log)
      throws Exception {
    Class<?> main = compile(shop, classes);

    assertThat(storeOf(main, root))
        .isEqualTo(shop.resolve(".latchkey"))
        .isEqualTo(storeOf(main, shop));
    assertThat(storeOf(compile(root.resolve("services/mail"), classes), root))
        .isEqualTo(root.resolve("services/mail/.latchkey"));
    assertThat(root.resolve(".latchkey")).doesNotExist();
    assertThat(log).doesNotContain("although");
  }

  @ParameterizedTest
  @CsvSource({
    "active, 'dev,debug'",
    "active, 'prod,local'",
    "active, h2",
    "active, 'h2,local,seed'",
    "default, 'development,debug'"
  })
  void keepsTheStoreOfTheModuleWithAnyProfiles(String kind, String profiles) throws Exception {
    environment.setProperty("spring.profiles." + kind, profiles);
    Class<?> main = compile(shop, "target/classes");

    Path store = storeOf(main, root);
    environment.setActiveProfiles("dev");

    assertThat(storeOf(main, root)).isEqualTo(store).hasParent(shop);
    assertThat(root.resolve(".latchkey")).doesNotExist();
  }

  @Test
  void keepsAStoreInTheWorkingDirectoryAndNamesBothAtEachStartup(CapturedOutput log)
      throws Exception {
    Class<?> main = compile(shop, "target/classes");
    Path existing = storeOf(Test.class, root);

    assertThat(storeOf(main, root)).isEqualTo(existing);
    assertThat(log).doesNotContain("although");
    Path ofModule = storeOf(main, shop);
    assertThat(List.of(storeOf(main, root), storeOf(main, root))).containsOnly(existing);
    assertThat(log.getAll().lines())
        .filteredOn(it -> it.contains("has its own at " + ofModule))
        .hasSize(2)
        .allMatch(it -> it.contains(existing.toString()));
  }

  @ParameterizedTest
  @CsvSource({
    "BOOT-INF/classes, spring.profiles.active, dev",
    "target/classes, latchkey.store.file.directory, .latchkey"
  })
  void usesTheWorkingDirectoryWhenPackagedOrConfigured(String classes, String name, String value)
      throws Exception {
    environment.setProperty(name, value);

    assertThat(storeOf(compile(shop, classes), root)).isEqualTo(root.resolve(".latchkey"));
  }

  @Test
  void leavesATestInTheDirectoryThatIsolatesIt() throws Exception {
    Path isolated = Files.createDirectories(shop.resolve("target/fork-1"));

    assertThat(storeOf(compile(shop, "target/test-classes"), isolated)).hasParent(isolated);
  }

  @Test
  void takesTheMainClassFromSpringBoot() throws Exception {
    new SpringApplicationBuilder(ImportApplication.class)
        .main(compile(shop, "target/classes"))
        .web(WebApplicationType.NONE)
        .run(
            "--spring.application.name=shop",
            "--latchkey.keysets.orders.template=AES256_GCM",
            "--latchkey.store.file.key=" + home.resolve("key"))
        .close();

    assertThat(shop.resolve(".latchkey/store")).isNotEmptyFile();
  }

  @Test
  void letsAnActionFindTheStoreOfTheModule() throws Exception {
    Class<?> main = compile(shop, "target/classes");
    Path store = storeOf(main, shop);
    ProcessPurpose.set(Purpose.ACTION, environment);

    assertThat(providerIn(root).isDefault(contextOf(main))).isTrue();
    assertThat(storeOf(main, root)).isEqualTo(store);
  }

  @ParameterizedTest
  @CsvSource({"dev, false", "prod, true"})
  void warnsAnActionOfTheLocalStoreOnlyOutsideOfDevelopment(
      String profile, boolean warns, CapturedOutput output) throws Exception {
    Class<?> main = compile(shop, "target/classes");
    storeOf(main, shop);
    environment.setActiveProfiles(profile);
    ProcessPurpose.set(Purpose.ACTION, environment);

    StoreContext context = contextOf(main);
    try (Connections ignored = context.connections()) {
      assertThat(providerIn(shop).secrets(context, true).read("secret/shop", null)).isEmpty();
    }

    assertThat(output.getAll().contains("local to this machine")).isEqualTo(warns);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "prdo"})
  void advisesAnActionToCheckItsProfilesInsteadOfAddingAStore(String profile) {
    environment.setProperty("spring.profiles.active", profile);
    ProcessPurpose.set(Purpose.ACTION, environment);

    assertThatThrownBy(() -> providerIn(root).isDefault(contextOf(Test.class)))
        .hasMessageStartingWith("No store is configured for this process")
        .isInstanceOfSatisfying(
            LatchkeyException.class,
            ex ->
                assertThat(ex.action())
                    .contains("--spring.profiles.active")
                    .doesNotContain("latchkey."));
  }

  private Path storeOf(Class<?> main, Path workingDirectory) {
    StoreContext context = contextOf(main);
    try (Connections ignored = context.connections()) {
      providerIn(workingDirectory).open(context);
      return context.connected(FileStore.class).orElseThrow().directory();
    }
  }

  private FileStoreProvider providerIn(Path workingDirectory) {
    return new FileStoreProvider(new Host(Map.of(), home, workingDirectory), false);
  }

  private StoreContext contextOf(Class<?> main) {
    DefaultBootstrapContext bootstrap = new DefaultBootstrapContext();
    bootstrap.register(ApplicationClass.class, InstanceSupplier.of(new ApplicationClass(main)));
    return new StoreContext(environment, Clock.systemUTC(), bootstrap);
  }

  private static Class<?> compile(Path module, String classes) throws Exception {
    ClassPathResource main =
        new ClassPathResource("ImportApplication.class", ImportApplication.class);
    Path copy = module.resolve(classes).resolve(main.getPath());
    Files.createDirectories(module.resolve("src/main"));
    Files.createDirectories(copy.getParent());
    Files.write(copy, main.getContentAsByteArray());
    try (URLClassLoader loader =
        new URLClassLoader(new URL[] {module.resolve(classes).toUri().toURL()}, null)) {
      return loader.loadClass(ImportApplication.class.getName());
    }
  }
}
