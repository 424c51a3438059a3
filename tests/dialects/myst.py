"""Prints as JSON what Sphinx finds in the named MyST documents of the current folder. A warning is an error."""

import json
import sys
import tempfile
from pathlib import Path

from docutils import nodes
from sphinx.application import Sphinx

names = sys.argv[1:]
settings = {
    "extensions": ["myst_parser", "sphinx_design"],
    "myst_enable_extensions": ["colon_fence", "deflist", "fieldlist"],
    "include_patterns": names,
    "root_doc": Path(names[0]).stem,
    "suppress_warnings": ["toc.not_included"],
}


def found_in(tree):
    blocks = [block for block in tree.findall(nodes.literal_block) if block.get("language") == "netsplit"]
    ids = [name for node in tree.findall(nodes.Element) for name in node["names"]]
    return {
        "sequences": [block.astext() for block in blocks],
        "images": len(list(tree.findall(nodes.image))),
        "ids": [name for name in ids if name.startswith("fig-")],
    }


with tempfile.TemporaryDirectory() as built:
    sphinx = Sphinx(".", None, built, built, "dummy", settings, status=None, warningiserror=True)
    sphinx.build()
    print(json.dumps([found_in(sphinx.env.get_doctree(Path(name).stem)) for name in names]))
sys.exit(sphinx.statuscode)
