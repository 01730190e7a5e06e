package dev.latchkey.proof.fuzzing;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.latchkey.command.audit.internal.Audit;
import dev.latchkey.command.audit.internal.Baseline;
import dev.latchkey.command.audit.internal.Report;
import dev.latchkey.command.internal.rule.PropertyMetadata;
import dev.latchkey.command.internal.rule.SecretRules;
import dev.latchkey.command.internal.scan.Finding;
import dev.latchkey.command.internal.scan.Hit;
import dev.latchkey.command.internal.scan.Scan;
import dev.latchkey.command.migrate.internal.Jasypt;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.springframework.mock.env.MockEnvironment;
import org.springframework.test.util.ReflectionTestUtils;

/** The readers of the command: each parser is a file of a project. */
final class AuditTarget implements Target {

  private static final String BASELINE = ".latchkey-baseline";

  private static final String METADATA = "META-INF/spring-configuration-metadata.json";

  private static final List<String> FILES =
      List.of(
          "application.properties",
          "application.yml",
          "settings.json",
          "pom.xml",
          "Shop.java",
          "build.gradle.kts",
          "main.tf",
          "deploy.sh",
          "Dockerfile",
          "Makefile",
          ".env",
          "shop.conf",
          ".netrc",
          ".pgpass",
          "users.sql",
          "README.md",
          BASELINE,
          METADATA);

  private final Path project;

  AuditTarget(Path temporary) throws IOException {
    project = temporary.resolve("project");
    Files.createDirectories(project.resolve(METADATA).getParent());
    Files.writeString(project.resolve("other.properties"), "db.password=an0ther-Passw0rd\n");
  }

  @Override
  public Map<String, Parser> parsers() {
    Map<String, Parser> parsers = new HashMap<>();
    FILES.forEach(name -> parsers.put(name, content -> audit(name, content)));
    parsers.put("class", this::compiledClass);
    parsers.put("jasypt", AuditTarget::jasypt);
    return parsers;
  }

  private boolean audit(String name, byte[] content) throws IOException {
    Path file = Files.write(project.resolve(name), content);
    try {
      Scan scan = Scan.of(project, false, new SecretRules(PropertyMetadata.on(project, ".")));
      List<Hit> remaining = Baseline.remaining(project.resolve(BASELINE), scan.hits());
      Audit audit =
          new Audit(
              project,
              findings(remaining),
              0,
              findings(scan.examples()),
              true,
              scan.notes(),
              scan.coverage());
      boolean isFound = scan.hits().stream().map(Hit::secret).anyMatch(Canary::isIn);
      for (Report each : Report.values()) {
        String report = each.render(audit);
        if (isFound && Canary.isOnceIn(content)) {
          Canary.refuseIn(report);
        }
      }
      Canary.refuseIn(scan.notes().toString());
      // the last two change what is reported of the other file
      return (name.equals(BASELINE) || name.equals(METADATA)) ? remaining.isEmpty() : isFound;
    } finally {
      Files.delete(file);
    }
  }

  private static List<Finding> findings(List<Hit> hits) {
    return hits.stream().map(each -> each.finding(null)).toList();
  }

  private boolean compiledClass(byte[] content) throws IOException, ClassNotFoundException {
    Path file = Files.write(project.resolveSibling("Customer.class"), content);
    Class<?> reader = Class.forName("dev.latchkey.command.encryptcolumn.internal.CompiledClass");
    return ReflectionTestUtils.invokeMethod(reader, "read", file) != null;
  }

  private static boolean jasypt(byte[] content) {
    MockEnvironment environment =
        new MockEnvironment().withProperty("jasypt.encryptor.key-obtention-iterations", "1");
    return new Jasypt(Canary.TEXT.toCharArray(), environment)
        .decrypt(new String(content, UTF_8), "application.yml:1")
        .equals(Canary.TEXT);
  }
}
