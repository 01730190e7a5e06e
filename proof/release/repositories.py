"""Tries the lines of add-to in Gradle's two languages, in each repositoriesMode, with stand-ins for the artifacts.

Usage: repositories.py FOLDER DIRECTORY [GRADLE_OPTION...]. A local server plays the public repository, and records
what it is asked for. One run of Gradle includes all builds.
"""

import re
import shutil
import subprocess
import sys
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from itertools import product
from pathlib import Path
from threading import Thread
from zipfile import ZipFile

# The mode, and where the build declares the public repository.
LAYOUTS = [
    ("PREFER_PROJECT", {"modules"}),
    ("PREFER_PROJECT", {"settings"}),
    ("PREFER_SETTINGS", {"settings", "modules"}),
    ("FAIL_ON_PROJECT_REPOS", {"settings"}),
]
COMMAND = """package dev.latchkey.command.internal.start;
public class JavaCheck { public static void main(String[] all) { System.out.println(all[0]); } }
"""
COPY = 'tasks.register%s { from(configurations["runtimeClasspath"]); into("jars") }'
requests: list[str] = []


class Recorder(SimpleHTTPRequestHandler):
    def log_message(self, *_: object) -> None:
        requests.append(self.path)


def write(file: Path, *lines: str) -> None:
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_text("\n".join(lines) + "\n")


def names(group: str, artifact: str, version: str) -> str:
    return f"<groupId>{group}</groupId><artifactId>{artifact}</artifactId><version>{version}</version>"


def publish(repository: Path, group: str, artifact: str, version: str, content: str = "") -> str:
    stem = repository / group.replace(".", "/") / artifact / version / f"{artifact}-{version}"
    write(Path(f"{stem}.pom"), f"<project><modelVersion>4.0.0</modelVersion>{names(group, artifact, version)}{content}</project>")
    ZipFile(f"{stem}.jar", "w").close()
    return f"{stem}.jar"


def stand_ins(folder: Path, version: str) -> None:
    def dependencies(*each: str) -> str:
        return f"<dependencies>{''.join(f'<dependency>{it}</dependency>' for it in each)}</dependencies>"

    modules = ["latchkey-spring-boot-starter", "latchkey-jpa"]
    managed = dependencies(*(names("dev.latchkey", each, version) for each in modules))
    publish(folder, "dev.latchkey", "latchkey-bom", version, f"<packaging>pom</packaging><dependencyManagement>{managed}</dependencyManagement>")
    for each in modules:
        publish(folder, "dev.latchkey", each, version, dependencies(names("org.example", "library", "1")))
    write(folder / "JavaCheck.java", COMMAND)
    subprocess.run(["javac", "JavaCheck.java"], cwd=folder, check=True)
    with ZipFile(publish(folder, "dev.latchkey", "latchkey-maven-plugin", version), "w") as jar:
        jar.write(folder / "JavaCheck.class", "dev/latchkey/command/internal/start/JavaCheck.class")


def main(folder: Path, directory: Path, options: list[str]) -> None:
    readme = (folder / "README.md").read_text()
    version = readme.split()[2]
    stand_ins(directory / "folder", version)
    shutil.copy(folder / "latchkey.gradle", directory / "folder")
    publish(directory / "public", "org.example", "library", "1")
    server = ThreadingHTTPServer(("127.0.0.1", 0), partial(Recorder, directory=str(directory / "public")))
    Thread(target=server.serve_forever, daemon=True).start()
    public = 'repositories { maven { url = uri("http://127.0.0.1:%d") } }' % server.server_port

    builds = []
    for ending, (mode, places) in product(["gradle", "gradle.kts"], LAYOUTS):
        build = directory / "my builds" / f"shop{len(builds)}"
        builds.append(build)
        shutil.copytree(directory / "folder", build / "gradle/latchkey")
        apply, starter = re.findall(r"(?m)^    (.*)", readme.split(f"## build.{ending}\n")[1])[:2]
        central = f"repositoriesMode.set(RepositoriesMode.{mode}); {public if 'settings' in places else ''}"
        write(build / f"settings.{ending}", 'include("web", "domain", "batch")', f"dependencyResolutionManagement {{ {central} }}", apply)
        copy = COPY % ('("jars", Copy)' if ending == "gradle" else '<Copy>("jars")')
        head = ['plugins { id("java") }', public if "modules" in places else "", copy]
        write(build / f"domain/build.{ending}", *head, 'dependencies { implementation("dev.latchkey:latchkey-jpa") }')
        write(build / f"batch/build.{ending}", *head, 'dependencies { implementation(project(":domain")) }')
        write(build / f"web/build.{ending}", *head, f"dependencies {{ {starter} }}", apply)
    write(directory / "settings.gradle", *(f'includeBuild("my builds/{each.name}")' for each in builds))

    tasks = [word for each in builds for word in f":{each.name}:batch:jars :{each.name}:web:jars :{each.name}:web:latchkey --args=audit".split()]
    run = subprocess.run(["gradle", "--quiet", "--no-daemon", *options, *tasks], cwd=directory, stdin=subprocess.DEVNULL, capture_output=True, text=True)
    assert run.returncode == 0, run.stderr
    assert run.stdout.split() == ["audit"] * len(builds), run.stdout
    assert run.stderr.count("Application: :web") == len(builds), run.stderr
    for build, jar in product(builds, ["batch/jars/latchkey-jpa", "web/jars/latchkey-spring-boot-starter"]):
        assert (build / f"{jar}-{version}.jar").is_file(), f"{build} lacks {jar}"
    assert requests and not any("latchkey" in each for each in requests), requests


if __name__ == "__main__":
    main(Path(sys.argv[1]), Path(sys.argv[2]), sys.argv[3:])
