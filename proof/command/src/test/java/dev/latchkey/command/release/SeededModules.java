package dev.latchkey.command.release;

import dev.latchkey.command.release.SeededProject.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The build around a project: a second application, and what their common library contains. */
enum SeededModules {
  NONE,
  PLAINTEXT,
  REFERENCE,
  REFERENCE_ONLY_TO_COMPILE,
  REFERENCE_IN_TWO_LIBRARIES,
  APPLICATION_NAME,
  LONE_DEFAULT_PROFILE,
  DEFAULT_AND_OTHER_PROFILE,
  COMPUTED_DIRECTORIES;

  /** Three seeds in a row have the three stores. */
  static SeededModules of(SeededProject project) {
    return of(project.seed());
  }

  static SeededModules of(int seed) {
    return seed < 48 ? NONE : values()[1 + seed / 3 % 8];
  }

  /** Returns the drawn tool, unless only another one can have this build. */
  Tool tool(Tool drawn) {
    return switch (this) {
      case LONE_DEFAULT_PROFILE, DEFAULT_AND_OTHER_PROFILE -> Tool.MAVEN;
      case COMPUTED_DIRECTORIES -> drawn == Tool.MAVEN ? Tool.KOTLIN : drawn;
      default -> drawn;
    };
  }

  /** Makes the written project a module, and returns the configuration files of the others. */
  List<Path> writeAround(Path shop, SeededProject project, String mount) throws IOException {
    if (this == NONE) {
      return List.of();
    }
    String script = project.buildFile();
    String own = Files.readString(shop.resolve(script));
    boolean isPackaged = this != REFERENCE_ONLY_TO_COMPILE;
    String db = this == COMPUTED_DIRECTORIES ? "libraries/db" : "db";
    if (project.tool() == Tool.MAVEN) {
      write(
          shop,
          script,
          "<project><modules><module>shop</module><module>backoffice</module><module>db</module><module>mail</module><module>cloud</module></modules></project>");
      write(
          shop,
          "db/" + script,
          "<project><artifactId>db</artifactId><dependencies><dependency><artifactId>mail</artifactId></dependency></dependencies></project>");
      write(shop, "mail/" + script, "<project><artifactId>mail</artifactId></project>");
      write(shop, "cloud/" + script, "<project><artifactId>cloud</artifactId></project>");
      own = own.replace("</project>", mavenDependencies(isPackaged) + "</project>");
    } else {
      write(
          shop,
          script.replace("build", "settings"),
          "include(\"shop\", \"backoffice\", \"db\", \"mail\")"
              + (this == COMPUTED_DIRECTORIES
                  ? "\nproject(\":db\").projectDir = file(\"libraries/$name\")"
                  : ""));
      write(shop, db + "/" + script, "dependencies { api(project(\":mail\")) }");
      own +=
          "\ndependencies { %s(project(\":db\")) }".formatted(isPackaged ? "api" : "compileOnly");
    }
    write(shop, "shop/" + script, own);
    write(shop, "backoffice/" + script, own);
    write(shop, "backoffice/src/main/java/Backoffice.java", "@SpringBootApplication");
    String reference = "app.library.password=${vault@" + mount + "/%s#password:}";
    String file = "/src/main/resources/application-db.properties";
    if (this == APPLICATION_NAME) {
      write(
          shop,
          "db/src/main/resources/config/application.properties",
          "spring.application.name=core");
    }
    return List.of(
        write(shop, "cloud" + file, reference.formatted("cloud")),
        write(shop, "backoffice" + file, reference.formatted("backoffice")),
        write(shop, "mail/src/main/resources/application.yaml", "spring.profiles.group.prod: db"),
        write(
            shop,
            "mail" + file + (this == REFERENCE_IN_TWO_LIBRARIES ? "" : ".old"),
            reference.formatted("mail")),
        write(
            shop,
            db + file,
            this == PLAINTEXT ? "app.library.password=Zk48qLp2-db" : reference.formatted("db")));
  }

  private String mavenDependencies(boolean isPackaged) {
    String uses =
        "<dependencies><dependency><artifactId>%s</artifactId><scope>%s</scope></dependency></dependencies>";
    String db = uses.formatted("db", isPackaged ? "compile" : "provided");
    if (this != LONE_DEFAULT_PROFILE && this != DEFAULT_AND_OTHER_PROFILE) {
      return db;
    }
    return uses.formatted("mail", "compile")
        + "<profiles><profile><activation><activeByDefault>true</activeByDefault></activation>%s</profile><profile>%s</profile></profiles>"
            .formatted(
                db, uses.formatted(this == LONE_DEFAULT_PROFILE ? "driver" : "cloud", "compile"));
  }

  private static Path write(Path shop, String name, String text) throws IOException {
    Path file = shop.resolveSibling(name);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, text);
  }
}
