"""Moves what Maven Central does not need out of a release, and checks that the rest stays well within its limits.

Usage: split.py VERSION REPOSITORY ASSETS
"""

import sys
from pathlib import Path
from zipfile import ZIP_DEFLATED, ZipFile

# Without payment, Maven Central takes about 1,000 files and 80 MB a month.
MAX_FILES = 600
MAX_MEGABYTES = 60
# Each file is published with a signature and two checksums.
COMPANIONS = 3


def remove(file: Path) -> None:
    for each in file.parent.glob(f"{file.name}*"):
        each.unlink()


def main(version: str, repository: Path, assets: Path) -> None:
    assets.mkdir()
    command = repository / "dev" / "latchkey" / "latchkey-command" / version
    archive = command / f"latchkey-command-{version}-bin.zip"
    archive.rename(assets / archive.name)
    remove(archive)
    with ZipFile(assets / f"latchkey-{version}-sboms.zip", "w", ZIP_DEFLATED) as sboms:
        for sbom in sorted(repository.rglob("*-cyclonedx.json")):
            sboms.write(sbom, sbom.name)
            remove(sbom)

    published = [file for file in repository.rglob("*") if file.suffix in (".jar", ".pom")]
    files = len(published) * (1 + COMPANIONS)
    megabytes = sum(file.stat().st_size for file in published) / 1e6
    size = f"{files} files and {megabytes:.1f} MB"
    if files > MAX_FILES or megabytes > MAX_MEGABYTES:
        sys.exit(f"The release has {size} for Maven Central. Keep it within {MAX_FILES} files and {MAX_MEGABYTES} MB.")
    print(f"Maven Central gets {size}")


if __name__ == "__main__":
    main(sys.argv[1], Path(sys.argv[2]), Path(sys.argv[3]))
