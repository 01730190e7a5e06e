package dev.latchkey.starter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.latchkey.test.MotoServer;
import dev.latchkey.test.internal.process.JavaProcess;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplicationAotProcessor;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.secretsmanager.SecretsManagerClient;

/** Does what {@code spring-boot:process-aot} does, and runs the result. */
class AheadOfTimeIntegrationTests {

  @TempDir static Path built;

  @TempDir Path directory;

  @BeforeAll
  static void processAndCompile() throws Exception {
    Run run = process(AheadOfTimeApplication.class, built, fileStore(built));
    assertThat(run.exitCode).as(run.output).isZero();
    compile(built.resolve("sources"), built.resolve("classes"));
  }

  @Test
  void createsNothingWhileProcessing() {
    assertThat(built.resolve("store")).doesNotExist();
    assertThat(built.resolve("home")).doesNotExist();
  }

  @Test
  void callsNoServerWhileProcessing() throws Exception {
    try (ServerSocket server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
      server.setSoTimeout(1);
      String uri = "http://127.0.0.1:" + server.getLocalPort();

      Run run =
          process(
              AheadOfTimeApplication.class,
              directory,
              List.of(
                  "--latchkey.vault.uri=" + uri,
                  "--latchkey.vault.token=none",
                  "--spring.application.name=shop"));

      assertThat(run.exitCode).as(run.output).isZero();
      assertThatExceptionOfType(SocketTimeoutException.class).isThrownBy(server::accept);
    }
  }

  @Test
  void injectsFieldsAndConstructorParametersAndLooksSecretsUp() throws Exception {
    Run run = run();

    assertThat(run.output)
        .contains("Looked up 32 characters")
        .contains("Encrypted with the primary key: true")
        .contains("Decrypted data, ahead of time: true")
        .contains("CN=localhost from the development CA")
        .contains("And for the pool: true", "And as a rotating secret: true")
        .doesNotContain("is not eligible for getting processed");
    assertThat(run.exitCode).isZero();
    assertThat(directory.resolve("store")).isDirectory();
  }

  @Test
  @Tag("thorough") // starts a process of its own
  void resolvesReferencesInBeanDefinitionsWhenItRuns() throws Exception {
    assertThat(run().output).contains("In a bean definition too: true");
  }

  @Test
  @Tag("thorough") // starts a process of its own
  void readsSecretsFromMountedFilesAndAwsWhenItRuns() throws Exception {
    String text = "{\"username\":\"app\",\"password\":\"one\"}";
    Path secrets = Files.createDirectories(directory.resolve("secrets"));
    Files.writeString(secrets.resolve("db"), text);
    try (SecretsManagerClient aws =
        SecretsManagerClient.builder()
            .region(Region.EU_WEST_1)
            .endpointOverride(MotoServer.shared().uri())
            .credentialsProvider(
                StaticCredentialsProvider.create(AwsBasicCredentials.create("id", "secret")))
            .httpClient(UrlConnectionHttpClient.create())
            .build()) {
      aws.createSecret(it -> it.name("db").secretString(text));
    }

    Run run =
        run(
            "--latchkey.directory.root=" + secrets,
            "--latchkey.aws.region=eu-west-1",
            "--latchkey.aws.endpoint=" + MotoServer.shared().uri(),
            "--latchkey.secrets.orders-db.reference=aws@db",
            "--app.password=${dir@db#password}");

    assertThat(run.output)
        .contains("Looked up 3 characters", "And for the pool: true")
        .contains("And as a rotating secret: true", "ahead of time: true");
    assertThat(run.exitCode).isZero();
  }

  @Test
  @Tag("thorough") // processes and compiles a second application
  void servesJwkSetsAndSignsTokens() throws Exception {
    Class<?> application = AheadOfTimeIssuer.class;
    Path output = Files.createDirectories(directory.resolve("built"));
    Run processed = process(application, output, fileStore(output));
    assertThat(processed.exitCode).as(processed.output).isZero();
    compile(output.resolve("sources"), output.resolve("classes"));

    Run run = run(application, output);

    assertThat(run.output)
        .contains("Served 2 keys with status 200, ahead of time: true")
        .contains("Verified the token of alice with one of 2 keys");
    assertThat(run.exitCode).isZero();
  }

  @Test
  @Tag("thorough") // starts a process of its own
  void takesAnotherTemplateWithTheSamePrimitives() throws Exception {
    Run run = run("--latchkey.keysets.orders.template=AES128_GCM");

    assertThat(run.exitCode).as(run.output).isZero();
  }

  @Test
  void refusesAKeysetThatWasNotBuilt() throws Exception {
    Run run = run("--latchkey.keysets.extra.template=AES256_GCM");

    assertThat(run.exitCode).isEqualTo(1);
    assertThat(run.output)
        .contains("The keyset 'extra' was not configured with the primitive Aead when the")
        .contains("fixes the names of keysets");
    assertThat(directory.resolve("store")).doesNotExist();
  }

  @Test
  void refusesAnUnknownPropertyAtRunTime() throws Exception {
    Run run = run("--latchkey.rotation.max-stalenes=1h");

    assertThat(run.exitCode).isEqualTo(1);
    assertThat(run.output).contains("Did you mean 'latchkey.rotation.max-staleness'?");
  }

  @Test
  @Tag("thorough") // starts a process of its own
  void refusesATemplateWithOtherPrimitives() throws Exception {
    Run run = run("--latchkey.keysets.orders.template=ED25519");

    assertThat(run.exitCode).isEqualTo(1);
    assertThat(run.output).contains("'orders'").contains("fixes the names of keysets");
    assertThat(directory.resolve("store")).doesNotExist();
  }

  @Test
  @Tag("thorough") // starts a process of its own
  void refusesARecordComponentWhileProcessing() throws Exception {
    Run run = process(AheadOfTimeApplication.WithRecord.class, directory, fileStore(directory));

    assertThat(run.exitCode).isNotZero();
    assertThat(run.output)
        .contains("component 'aead' of record " + AheadOfTimeApplication.class.getName())
        .contains("Use @Qualifier(\"orders\") on the component instead");
  }

  @Test
  void runsSlicesAndTestsInMemoryWithoutTheConfiguredServer() throws Exception {
    try (ServerSocket server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
      server.setSoTimeout(1);
      Path configuration =
          Files.write(
              directory.resolve("shop.properties"),
              List.of(
                  "spring.application.name=shop",
                  "latchkey.store.type=vault",
                  "latchkey.vault.uri=http://127.0.0.1:" + server.getLocalPort(),
                  "latchkey.vault.token=none",
                  "latchkey.keysets.orders.template=AES256_GCM"));
      String location = "-Dspring.config.location=" + configuration.toUri();
      String tests = AheadOfTimeTestClasses.class.getName();
      String classPath = System.getProperty("java.class.path");
      Run processed =
          java(
              List.of(classPath),
              directory,
              List.of("-Dspring.aot.processing=true", location, tests, directory.toString()));
      assertThat(processed.exitCode).as(processed.output).isZero();
      Path classes = Files.createDirectories(directory.resolve("classes"));
      compile(directory.resolve("sources"), classes);

      Run run =
          java(
              List.of(classes.toString(), directory.resolve("resources").toString(), classPath),
              directory,
              List.of("-Dspring.aot.enabled=true", location, tests));

      assertThat(AheadOfTimeTestClasses.ALL)
          .allSatisfy(
              test ->
                  assertThat(run.output)
                      .contains(test.getSimpleName() + " passed, ahead of time: true"));
      assertThat(run.exitCode).isZero();
      assertThatExceptionOfType(SocketTimeoutException.class).isThrownBy(server::accept);
    }
  }

  private static Run process(Class<?> application, Path output, List<String> arguments)
      throws Exception {
    List<String> command = new ArrayList<>();
    command.add(SpringApplicationAotProcessor.class.getName());
    command.add(application.getName());
    for (String kind : List.of("sources", "resources", "classes")) {
      command.add(Files.createDirectories(output.resolve(kind)).toString());
    }
    command.addAll(List.of("dev.latchkey", "application"));
    command.addAll(arguments);
    return java(List.of(System.getProperty("java.class.path")), output, command);
  }

  private Run run(String... arguments) throws Exception {
    return run(AheadOfTimeApplication.class, built, arguments);
  }

  private Run run(Class<?> application, Path output, String... arguments) throws Exception {
    List<String> command = new ArrayList<>();
    command.add("-Dspring.aot.enabled=true");
    command.add(application.getName());
    command.addAll(fileStore(directory));
    command.addAll(List.of(arguments));
    List<String> classPath =
        List.of(
            output.resolve("classes").toString(),
            output.resolve("resources").toString(),
            System.getProperty("java.class.path"));
    return java(classPath, directory, command);
  }

  private static List<String> fileStore(Path parent) {
    return List.of(
        "--latchkey.store.type=file", "--latchkey.store.file.directory=" + parent.resolve("store"));
  }

  private static Run java(List<String> classPath, Path parent, List<String> command)
      throws Exception {
    List<String> all = new ArrayList<>();

    all.add("-Duser.home=" + parent.resolve("home"));
    all.addAll(List.of("-Daws.accessKeyId=id", "-Daws.secretAccessKey=secret"));
    all.addAll(List.of("-cp", String.join(File.pathSeparator, classPath)));
    all.addAll(command);
    Process process = JavaProcess.of(all).redirectErrorStream(true).start();
    String text = new String(process.getInputStream().readAllBytes());
    return new Run(process.waitFor(), text);
  }

  private static void compile(Path sources, Path classes) throws IOException {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, null);
        Stream<Path> all = Files.walk(sources)) {
      var units =
          files.getJavaFileObjectsFromPaths(
              all.filter(path -> path.toString().endsWith(".java")).toList());
      List<String> options =
          List.of(
              "-d",
              classes.toString(),
              "-cp",
              classes + File.pathSeparator + System.getProperty("java.class.path"),
              "-proc:none",
              "-nowarn");
      assertThat(compiler.getTask(null, files, null, options, null, units).call()).isTrue();
    }
  }

  private record Run(int exitCode, String output) {}
}
