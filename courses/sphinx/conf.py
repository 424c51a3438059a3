"""The sample course for Sphinx: MyST Markdown, the theme Furo, and one script."""

from pygments.lexers.special import TextLexer

project = "Distributed systems"
copyright = "of this sample: MIT or Apache 2.0, at your option"
extensions = ["myst_parser"]
exclude_patterns = ["_static"]
html_theme = "furo"
html_title = project
html_static_path = ["_static"]
templates_path = ["_templates"]


def setup(app):
    """Sphinx warns of a fence whose language it does not know."""
    app.add_lexer("netsplit", TextLexer)
