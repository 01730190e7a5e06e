package dev.latchkey.programs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.crypto.tink.Aead;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.BeanUtils;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.test.context.TestContextManager;

/** The Java snippets in the documentation of a4345fa, unchanged, with the imports of its tests. */
@Tag("slow")
class SnippetTests {

  private static final Path RELEASE = Path.of("src/test/resources/a4345fa");

  @TempDir private static Path output;

  private static final DiagnosticCollector<JavaFileObject> diagnostics =
      new DiagnosticCollector<>();

  /** Each snippet has a package of its own, since some declare the same class. */
  @BeforeAll
  static void compile() throws IOException {
    String imports = Files.readString(RELEASE.resolve("imports.txt"));
    List<Path> sources = new ArrayList<>();
    try (Stream<Path> snippets = Files.list(RELEASE.resolve("snippets"))) {
      for (Path snippet : snippets.toList()) {
        String name = snippet.getFileName().toString().replace(".txt", "");
        sources.add(
            Files.writeString(
                output.resolve(name + ".java"),
                "package %s;%n%s%s"
                    .formatted(packageOf(name), imports, Files.readString(snippet))));
      }
    }
    assertThat(sources).hasSize(25);
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, UTF_8)) {
      List<String> options =
          List.of(
              "-proc:none",
              "-parameters",
              "-d",
              output.toString(),
              "-cp",
              System.getProperty("java.class.path"));
      compiler
          .getTask(
              null, files, diagnostics, options, null, files.getJavaFileObjectsFromPaths(sources))
          .call();
    }
  }

  private static String packageOf(String snippet) {
    return "%s.%s".formatted(SnippetTests.class.getPackageName(), snippet.replace('-', '_'));
  }

  @Test
  void allSnippetsCompile() {
    assertThat(diagnostics.getDiagnostics())
        .noneMatch(each -> each.getKind() == Diagnostic.Kind.ERROR);
  }

  @Test
  void componentsStartInOneApplication() throws Exception {
    try (URLClassLoader loader = loader()) {
      List<Class<?>> components = new ArrayList<>();
      for (String name :
          List.of(
              "readme-1.OrderService",
              "getting-started-1.Cards",
              "getting-started-2.Receipts",
              "endpoint-2.KeyAlarm",
              "endpoint-3.KeyLog",
              "re-encryption-1.CardStore",
              "re-encryption-2.Encrypted",
              "re-encryption-3.RenewIbans",
              "re-encryption-5.ArchivedLetters",
              "rotating-secrets-1.PaymentService",
              "sharing-1.Audit")) {
        components.add(loader.loadClass(packageOf(name)));
      }
      new ApplicationContextRunner()
          .withClassLoader(loader)
          .withUserConfiguration(Shop.class)
          .withUserConfiguration(components.toArray(Class<?>[]::new))
          .withPropertyValues(
              "latchkey.store.type=memory",
              "latchkey.keysets.orders.template=AES256_GCM",
              "latchkey.keysets.customers.template=AES256_GCM",
              "latchkey.keysets.receipts.template=ED25519",
              "latchkey.keysets.invoices.template=ED25519",
              "latchkey.secrets.payments.reference=vault@secret/payments",
              "app.key=${vault@secret/payments?generate=32#api-key}")
          .run(
              context ->
                  assertThat(components)
                      .allSatisfy(each -> assertThat(context).hasSingleBean(each)));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "testing-1.OrderServiceTests",
        "testing-2.CardTests",
        "testing-3.OrderControllerTests",
        "testing-4.OrderRepositoryTests"
      })
  void contextOfTestStarts(String name) throws Exception {
    ClassLoader before = Thread.currentThread().getContextClassLoader();
    try (URLClassLoader loader = loader()) {
      Thread.currentThread().setContextClassLoader(loader);
      Class<?> test = loader.loadClass(packageOf(name));
      TestContextManager manager = new TestContextManager(test);
      manager.prepareTestInstance(BeanUtils.instantiateClass(test));

      assertThat(manager.getTestContext().getApplicationContext().getBean("ordersAead"))
          .isInstanceOf(Aead.class);
      manager.getTestContext().markApplicationContextDirty(null);
    } finally {
      Thread.currentThread().setContextClassLoader(before);
    }
  }

  private static URLClassLoader loader() throws IOException {
    return new URLClassLoader(
        new URL[] {output.toUri().toURL()}, SnippetTests.class.getClassLoader());
  }
}
