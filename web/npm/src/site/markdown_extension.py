"""A Python-Markdown extension that turns each fenced `kubeloupe` block into a figure, in MkDocs and Zensical.

It needs Node. The generator must have the project's folder on Python's path, as `python -m zensical` does, to load it
as `node_modules.kubeloupe.dist.site.markdown_extension`. `mkdocs.py` loads it as a hook instead.
"""

from __future__ import annotations

import json
import logging
import re
import shutil
import subprocess
from dataclasses import dataclass
from pathlib import Path
from threading import Lock

from markdown import Extension, Markdown
from markdown.postprocessors import Postprocessor
from markdown.preprocessors import Preprocessor

CLI = Path(__file__).resolve().parents[1] / "cli.js"
FENCE = re.compile(r"(```|~~~) *kubeloupe\b")
# MkDocs counts the warnings of the loggers below its own, and fails a strict build if there are any.
log = logging.getLogger("mkdocs.hooks.kubeloupe")
# Zensical renders pages in several threads, and all of them write to one folder.
folder_lock = Lock()


@dataclass
class Page:
    """The page that is being rendered. Its figures and the element go into a folder named `kubeloupe`."""

    source: str
    # The URL of the folder, relative to the published page.
    root: str
    # The same URL for `src` and `href` attributes, which a generator may rewrite.
    link_root: str
    folder: Path
    # A second folder that gets a copy of the first.
    mirror: Path | None
    # The type of exception with which the generator stops a build.
    error: type[Exception]


def find_page(md: Markdown) -> Page | None:
    """Python-Markdown knows nothing about pages, but each generator registers a processor that does."""
    if "rendering_context" in md.preprocessors:
        zensical = md.preprocessors["rendering_context"]
        docs, site = (Path(zensical.config["root_dir"], zensical.config[name]) for name in ("docs_dir", "site_dir"))
        # Zensical empties the site and then skips unchanged pages, so the files must be among the sources. It has
        # listed the sources before it renders a page, so the current build needs its own copy.
        return Page(
            source=str(docs / zensical.page.path),
            root=root_from(zensical.page.url),
            link_root=root_from(Path(zensical.page.path).as_posix()),
            folder=docs / "kubeloupe",
            mirror=site / "kubeloupe",
            error=RuntimeError,
        )
    if "relpath" in md.treeprocessors:
        from mkdocs.exceptions import PluginError
        from mkdocs.utils import get_relative_url

        mkdocs = md.treeprocessors["relpath"]
        root = get_relative_url("kubeloupe/", mkdocs.file.url)
        return Page(
            source=mkdocs.file.abs_src_path or mkdocs.file.src_uri,
            root=root,
            link_root=root,
            folder=Path(mkdocs.config.site_dir, "kubeloupe"),
            mirror=None,
            error=PluginError,
        )
    return None


def root_from(path: str) -> str:
    return "../" * path.count("/") + "kubeloupe/"


def run_cli(command: str, folder: Path, error: type[Exception], request: str = "") -> str:
    """Runs `kubeloupe site COMMAND FOLDER`, logs its warnings and returns its output."""
    arguments = ["node", str(CLI), "site", command, str(folder)]
    try:
        result = subprocess.run(arguments, input=request, capture_output=True, encoding="utf-8", check=False)
    except FileNotFoundError:
        raise error("kubeloupe: cannot run `node`. Install Node, and add it to the PATH.") from None
    if result.returncode != 0:
        raise error(result.stderr.strip())
    for line in result.stderr.splitlines():
        log.log(logging.INFO if line.startswith("kubeloupe: note: ") else logging.WARNING, line)
    return result.stdout


class FigurePreprocessor(Preprocessor):
    """Replaces the fenced blocks with HTML, and writes the files to which it refers."""

    def run(self, lines: list[str]) -> list[str]:
        text = "\n".join(lines)
        if "kubeloupe" not in text and "kube-loupe" not in text:
            return lines
        page = find_page(self.md)
        if page is None:
            if FENCE.search(text):
                log.warning("kubeloupe: a block stays code, because it is not in a page of MkDocs or Zensical.")
            return lines
        request = json.dumps({"path": page.source, "text": text, "root": page.link_root})
        with folder_lock:
            text = json.loads(run_cli("mkdocs", page.folder, page.error, request))
            if page.mirror and page.folder.exists():
                shutil.copytree(page.folder, page.mirror, dirs_exist_ok=True)
        lesson = '<kube-loupe lesson="{}figures/'
        return text.replace(lesson.format(page.link_root), lesson.format(page.root)).split("\n")


class ElementPostprocessor(Postprocessor):
    """Adds the script and the style sheet of `<kube-loupe>` to a page that has the element."""

    def run(self, text: str) -> str:
        page = find_page(self.md) if "<kube-loupe" in text else None
        if page is None:
            return text
        style = f'<link rel="stylesheet" href="{page.link_root}style.css">'
        return f'{style}<script type="module" src="{page.link_root}define.js"></script>\n{text}'


class FigureExtension(Extension):
    def __init__(self, *, loads_element: bool = True) -> None:
        """`loads_element` is false if every page of the site already loads the element."""
        super().__init__()
        self.loads_element = loads_element

    def extendMarkdown(self, md: Markdown) -> None:
        # This runs after `pymdownx.snippets` (32) has included files, and before SuperFences (31.05) reads fences.
        md.preprocessors.register(FigurePreprocessor(md), "kubeloupe", 31.5)
        if self.loads_element:
            # This runs after the raw HTML is restored (30).
            md.postprocessors.register(ElementPostprocessor(md), "kubeloupe", 5)


def makeExtension() -> FigureExtension:
    return FigureExtension()
