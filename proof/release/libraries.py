"""Compares the configuration that the command reads with the Environment of a packaged application with libraries.

Usage: libraries.py COMMAND BOOT_VERSION DIRECTORY BUILD_COMMAND... The build command begins with mvn or gradle.
Each value is a reference with a path of its own, so the command's policy shows which values it has read.
"""

import re
import subprocess
import sys
from pathlib import Path

from repositories import names, write

EXCLUSION = "<exclusions><exclusion><groupId>shop</groupId><artifactId>excluded</artifactId></exclusion></exclusions>"
# Who depends on which module, in Maven and in Gradle.
DEPENDENCIES = [
    ("web", "db", EXCLUSION, "implementation(%s) { exclude module: 'excluded' }"),
    ("web", "tested", "<scope>test</scope>", "testImplementation %s"),
    ("web", "tools", "<optional>true</optional>", "developmentOnly %s"),
    ("web", "provided", "<scope>provided</scope>", "compileOnly %s"),
    ("db", "mail", "<scope>runtime</scope>", "runtimeOnly %s"),
    ("db", "excluded", "", "implementation %s"),
    ("db", "compiled", "<scope>provided</scope>", "compileOnly %s"),
    ("db", "optional", "<optional>true</optional>", "annotationProcessor %s"),
]
MODULES = ["web", "backoffice", *(each[1] for each in DEPENDENCIES)]
FILES = {f"{each}/application-{each}.properties": "" for each in MODULES} | {
    "web/application.properties": f"spring.profiles.group.prod={','.join(MODULES)}\n"
    "spring.application.name=web\nlatchkey.vault.uri=https://127.0.0.1:1\nspring.config.import=classpath:shared.yml",
    "web/application-prod.yml": "",
    "web/relative.properties": "",
    "db/application.properties": "",
    "db/application.yml": "spring.config.import: relative.properties",
    "db/application-prod.properties": "",
    "db/relative.properties": "",
    "db/shared.yml": "",
    "mail/shared-prod.yml": "",
    "mail/config/application.properties": "",
    "mail/application.yaml": "",
}
APPLICATION = """package shop;
public class Web {
  public static void main(String[] arguments) {
    var environment = org.springframework.boot.SpringApplication.run(Web.class, arguments).getEnvironment();
    for (String name : environment.getProperty("names").split(",")) {
      System.out.println(environment.resolvePlaceholders("${" + name + "}"));
    }
  }
}
"""


def maven(root: Path, boot: str) -> None:
    def pom(module: str, parent: str, content: str) -> None:
        own = names("shop", module or "all", "1")
        write(root / module / "pom.xml", f"<project><modelVersion>4.0.0</modelVersion><parent>{parent}</parent>{own}<description>&copy;</description>{content}</project>")

    modules = "".join(f"<module>{each}</module>" for each in MODULES)
    pom("", names("org.springframework.boot", "spring-boot-starter-parent", boot), f"<packaging>pom</packaging><properties><java.version>25</java.version></properties><modules>{modules}</modules>")
    plugins = {
        "web": names("org.springframework.boot", "spring-boot-maven-plugin", boot),
        "mail": "<artifactId>maven-jar-plugin</artifactId><configuration><excludes><exclude>*.yaml</exclude></excludes></configuration>",
    }
    for module in MODULES:
        used = [names("shop", to, "1") + how for of, to, how, _ in DEPENDENCIES if of == module]
        used += [names("org.springframework.boot", "spring-boot-starter", boot)] if module == "web" else []
        build = f"<build><plugins><plugin>{plugins[module]}</plugin></plugins></build>" if module in plugins else ""
        pom(module, names("shop", "all", "1"), f"<dependencies>{''.join(f'<dependency>{it}</dependency>' for it in used)}</dependencies>{build}")


def gradle(root: Path, boot: str) -> None:
    write(root / "settings.gradle", "pluginManagement { repositories { mavenCentral() } }", *(f"include '{each}'" for each in MODULES))
    write(root / "build.gradle", "subprojects { apply plugin: 'java'; version = 1; repositories { mavenCentral() } }")
    heads = {
        "web": f"plugins {{ id 'org.springframework.boot' version '{boot}' }}\n"
        f"dependencies {{ implementation 'org.springframework.boot:spring-boot-starter:{boot}' }}",
        "mail": "jar { exclude '*.yaml' }",
    }
    for module in MODULES:
        used = [how % f"project(':{to}')" for of, to, _, how in DEPENDENCIES if of == module]
        write(root / module / "build.gradle", heads.get(module, ""), "dependencies {", *used, "}")


def main(command: str, boot: str, root: Path, build: list[str]) -> None:
    # Each pair of files shares a property, which shows their precedence.
    properties = set()
    for i, (file, text) in enumerate(FILES.items()):
        own = {f"p{min(i, j)}x{max(i, j)}" for j, other in enumerate(FILES) if i == j or "provided" not in file + other}
        properties |= own
        lines = (f"{each}: ${{vault@secret/from/{file}/{each}#value}}" for each in sorted(own))
        write(root / file.replace("/", "/src/main/resources/", 1), text, *lines)
    write(root / "web/src/main/java/shop/Web.java", APPLICATION)
    (maven if build[0] == "mvn" else gradle)(root, boot)
    subprocess.run(build, cwd=root, check=True)

    start = ["java", "-jar", str(next(root.rglob("web-1.jar"))), "--spring.profiles.active=prod", f"--names={','.join(properties)}"]
    application = subprocess.check_output(start, cwd=root, text=True)
    policy = subprocess.run([command, "policy", "--profiles", "prod"], cwd=root / "web", capture_output=True, text=True)
    expected, read = (set(re.findall(r"/from/([\w./-]+)", each)) for each in (application, policy.stdout))
    # Boot's Maven plugin packages a provided module, although it is not on the runtime class path.
    provided = {each for each in expected if each.startswith("provided/")}
    assert bool(provided) == ("application-provided.properties" in policy.stderr), policy.stderr
    assert read == expected - provided, (sorted(read ^ expected), policy.stderr)
    assert {each.split("/")[0] for each in read} == {"web", "db", "mail"}, read
    print(f"{build[0]}: {len(read)} values are equal, and the command warns of {len(provided)} more")


if __name__ == "__main__":
    main(sys.argv[1], sys.argv[2], Path(sys.argv[3]), sys.argv[4:])
