"""An MkDocs hook that adds the extension in `markdown_extension.py`, and loads the element on every page."""

import sys
from importlib.util import module_from_spec, spec_from_file_location
from pathlib import Path

from mkdocs.config import config_options
from mkdocs.config.defaults import MkDocsConfig
from mkdocs.exceptions import PluginError

# Before version 1.6, MkDocs does not let a hook import the modules beside it.
spec = spec_from_file_location("kubeloupe_markdown_extension", Path(__file__).with_name("markdown_extension.py"))
extension = sys.modules[spec.name] = module_from_spec(spec)
spec.loader.exec_module(extension)
extension.check_mkdocs_version()


def on_config(config: MkDocsConfig) -> None:
    config.markdown_extensions.append(extension.FigureExtension(loads_element=False))
    script = config_options.ExtraScriptValue("kubeloupe/define.js")
    script.type = "module"
    config.extra_javascript.append(script)
    config.extra_css.append("kubeloupe/style.css")


def on_post_build(config: MkDocsConfig) -> None:
    extension.run_cli("assets", Path(config.site_dir, "kubeloupe"), PluginError)
