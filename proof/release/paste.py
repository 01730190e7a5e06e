"""Replaces the lines for Latchkey in the application's build files with printed ones, as a user would paste them.

Usage: paste.py PRINTED_TEXT APPLICATION
"""

import re
import sys
from pathlib import Path
from textwrap import dedent
from xml.etree import ElementTree
from xml.etree.ElementTree import Element

POM = "http://maven.apache.org/POM/4.0.0"
ENTRIES = {f"{{{POM}}}{name}" for name in ("dependency", "plugin", "repository", "pluginRepository", "latchkey.version")}
GRADLE_MARK = "// Latchkey\n"


def block(printed: str, start: str) -> str:
    return dedent(re.findall(rf"(?m)^    {start}.*\n(?:    .*\n|\n)*", printed)[0])


def merge(lines: Element, pom: Element) -> None:
    for element in lines:
        existing = pom.find(element.tag)
        if existing is None or element.tag in ENTRIES:
            pom.insert(0, element)
        else:
            merge(element, existing)


def main(printed: str, application: Path) -> None:
    ElementTree.register_namespace("", POM)
    pom = ElementTree.parse(application / "pom.xml")
    for parent in list(pom.iter()):
        parent[:] = [each for each in parent if each.tag not in ENTRIES or b"latchkey" not in ElementTree.tostring(each)]
    merge(ElementTree.fromstring(f'<project xmlns="{POM}">{block(printed, "<properties>")}</project>'), pom.getroot())
    ElementTree.indent(pom)
    pom.write(application / "pom.xml")

    apply, starter = block(printed, "apply "), block(printed, "implementation")
    for name, lines in {"settings.gradle": apply, "build.gradle": f"{apply}dependencies {{\n{starter}}}\n"}.items():
        gradle = application / name
        gradle.write_text(gradle.read_text().split(GRADLE_MARK)[0] + GRADLE_MARK + lines)


if __name__ == "__main__":
    main(Path(sys.argv[1]).read_text(), Path(sys.argv[2]))
