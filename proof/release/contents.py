"""Checks the files of a release, and that a second build has the same bytes.

Usage: contents.py VERSION REPOSITORY SECOND_REPOSITORY
"""

import json
import re
import sys
from collections.abc import Iterator
from pathlib import Path
from xml.etree import ElementTree
from zipfile import ZipFile

FILES = [".pom", ".jar", "-sources.jar", "-javadoc.jar", "-cyclonedx.json"]
FILES_OF = {"latchkey-bom": [".pom"], "latchkey-command": [*FILES, "-exec.jar", "-bin.zip"]}
NAMESPACES = {"http://maven.apache.org/POM/4.0.0", "http://www.w3.org/2001/XMLSchema-instance"}


def own_dependencies(pom: Path) -> set[str]:
    return {
        dependency.findtext("{*}artifactId", "")
        for dependency in ElementTree.parse(pom).iterfind(".//{*}dependency")
        if dependency.findtext("{*}groupId") == "dev.latchkey"
    }


def jar_problems(file: Path, artifact: str) -> Iterator[str]:
    with ZipFile(file) as jar:
        names = jar.namelist()
        is_readable = all(each.external_attr >> 16 & 0o004 for each in jar.infolist() if each.external_attr >> 16)
        manifest = jar.read("META-INF/MANIFEST.MF").decode().replace("\r\n ", "")
    if not is_readable:
        yield "has entries that only their owner can read"
    if "META-INF/LICENSE" not in names:
        yield "has no license"
    if f"Automatic-Module-Name: dev.{artifact.replace('-', '.')}" not in manifest.splitlines():
        yield "has no module name"
    if file.name.endswith("-javadoc.jar") and any("/internal/" in name for name in names):
        yield "documents an internal package"


def file_problems(file: Path, artifact: str, published: set[str]) -> Iterator[str]:
    if not file.is_file():
        yield "is missing"
    elif file.suffix == ".jar":
        yield from jar_problems(file, artifact)
    elif file.suffix == ".pom":
        if ElementTree.parse(file).find("{*}parent") is not None:
            yield "names a parent, which is not published"
        if artifact == "latchkey-maven-plugin" and ElementTree.parse(file).find("{*}prerequisites") is None:
            yield "does not name the Maven that it needs"
        for address in set(re.findall(r'http://[^\s"<]+', file.read_text())) - NAMESPACES:
            yield f"contains {address}, which fails the check nohttp in a project that commits this file"
        for dependency in own_dependencies(file) - published:
            yield f"depends on {dependency}, which is not published"
    elif file.suffix == ".json":
        sbom = json.loads(file.read_bytes())
        if sbom["metadata"]["component"]["name"] != artifact or not sbom["components"]:
            yield "does not list the components of its artifact"


def undocumented_types(base: Path) -> Iterator[str]:
    with ZipFile(f"{base}-sources.jar") as sources, ZipFile(f"{base}-javadoc.jar") as javadoc:
        for name in sources.namelist():
            if name.endswith(".java") and "/internal/" not in name and re.search(rb"(?m)^public ", sources.read(name)):
                if name.removesuffix(".java") + ".html" not in javadoc.namelist():
                    yield name


def files(repository: Path) -> dict[Path, bytes]:
    """Returns every file, except Maven's lists of versions, which contain the time."""
    return {
        file.relative_to(repository): file.read_bytes()
        for file in repository.rglob("*")
        if file.is_file() and not file.name.startswith("maven-metadata")
    }


def problems(version: str, repository: Path, second: Path) -> Iterator[str]:
    group = repository / "dev" / "latchkey"
    published = own_dependencies(group / "latchkey-bom" / version / f"latchkey-bom-{version}.pom") | {"latchkey-bom"}
    for artifact in {folder.name for folder in group.iterdir() if folder.is_dir()} - published:
        yield f"{artifact} was deployed, but is not in the BOM. Add it there, or set maven.deploy.skip in its POM"
    for artifact in sorted(published):
        base = group / artifact / version / f"{artifact}-{version}"
        found = [
            f"{base.name}{ending} {problem}"
            for ending in FILES_OF.get(artifact, FILES)
            for problem in file_problems(Path(f"{base}{ending}"), artifact, published)
        ]
        yield from found
        if not found and artifact != "latchkey-bom":
            yield from (f"The Javadoc of {artifact} lacks {name}" for name in undocumented_types(base))
    ours, theirs = files(repository), files(second)
    for file in sorted(ours.keys() | theirs.keys()):
        if ours.get(file) != theirs.get(file):
            yield f"{file.name} differs between two builds"


def main(version: str, repository: Path, second: Path) -> None:
    if found := list(problems(version, repository, second)):
        sys.exit("\n".join(found))
    print(f"The release is complete, and two builds gave the same {len(files(repository))} files")


if __name__ == "__main__":
    main(sys.argv[1], Path(sys.argv[2]), Path(sys.argv[3]))
