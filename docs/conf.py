"""Sphinx configuration. Build with `sphinx-build -W docs docs/_build`; it needs no network."""

project = "k8sarch"
extensions = ["myst_parser"]
exclude_patterns = ["_build"]
myst_heading_anchors = 3

html_theme = "furo"
html_title = "k8sarch"
html_show_copyright = False
