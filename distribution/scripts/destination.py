"""Checks the version and the repository of .ci/deploy before the build, and prints the URL of the repository.

Usage: destination.py VERSION URL_OR_DIRECTORY
"""

import re
import sys
from pathlib import Path
from urllib.parse import urlsplit
from urllib.request import url2pathname


def url_of(version: str, repository: str) -> str:
    if not re.fullmatch(r"[0-9]+(\.[0-9]+)*([-.][A-Za-z0-9]+)*", version) or version.upper().endswith("SNAPSHOT"):
        sys.exit(f"'{version}' is not a fixed version. Use a version such as 0.1.0-acme.1.")
    url = urlsplit(repository)
    if url.scheme != "file" and "://" in repository:
        if "@" in url.netloc:
            sys.exit("The URL contains credentials. Move them to a <server> in Maven's settings.xml, and name its ID.")
        return repository
    directory = Path(url2pathname(url.netloc + url.path) if url.scheme == "file" else repository).resolve()
    if directory.is_file():
        sys.exit(f"{directory} is a file. Name a directory, or the URL of a Maven repository.")
    if any(directory.glob(f"dev/latchkey/*/{version}")):
        sys.exit(f"{directory} already has {version}, and builds never download a version again. Use a new version.")
    return directory.as_uri()


if __name__ == "__main__":
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    print(url_of(sys.argv[1], sys.argv[2]))
