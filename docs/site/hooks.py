"""Adapts the pages, which are written for the repository, to the site."""

import logging
import os
import posixpath
import re

LOG = logging.getLogger("mkdocs.hooks")

REPOSITORY = os.environ.get("REPOSITORY_URL")

# Lists and code that need a blank line or a deeper indentation here, unlike in the repository.
NOT_RENDERED = re.compile(r"^\s*(- |\d+\. |```).*", re.MULTILINE)

LINK = re.compile(r"\[([^]]*)]\(([^)#:]+)(#[^)]*)?\)")


def on_config(config):
    """Makes the index the navigation: headings and links of README.md."""
    with open(os.path.join(config.docs_dir, "README.md"), encoding="utf-8") as index:
        lines = index.read().splitlines()
    pages = config.nav = [{"Home": "README.md"}]
    for line in lines:
        if line.startswith("## "):
            pages = []
            config.nav.append({line[3:]: pages})
        elif line.startswith(("| [", "- [")):
            title, path, _ = LINK.search(line).groups()
            pages.append({title: path})
    return config


def on_page_markdown(markdown, page, config, files):
    """Links files outside of the documentation to the repository, if its address is known."""

    def replace(link):
        text, target, anchor = link.groups("")
        path = posixpath.normpath(posixpath.join("docs", posixpath.dirname(page.file.src_uri), target))
        if path.startswith("docs/"):
            return link.group()
        return f"[{text}]({REPOSITORY}/blob/main/{path}{anchor})" if REPOSITORY else f"{text} (`{path}`)"

    return LINK.sub(replace, markdown)


def on_page_content(html, page, config, files):
    """Warns, which fails a strict build, if a page contains Markdown that was not rendered."""
    prose = re.sub(r"<pre.*?</pre>", "", html, flags=re.DOTALL)
    for line in NOT_RENDERED.finditer(prose):
        LOG.warning("%s is not rendered as Markdown: %s", page.file.src_uri, line.group().strip())
