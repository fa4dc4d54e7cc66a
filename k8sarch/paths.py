"""Where the project's files are. Uses only the standard library.

In a clone, `templates/` and `static/` are next to the package. In the wheel they are inside it. The wheel and
the image contain `static/` as esbuild has built it.
"""

from pathlib import Path

PACKAGE = Path(__file__).resolve().parent
ROOT = PACKAGE.parent  # the clone, or site-packages
IS_INSTALLED = (PACKAGE / "templates").is_dir()
RESOURCES = PACKAGE if IS_INSTALLED else ROOT
STATIC = RESOURCES / "static"
COLLECTED_STATIC = RESOURCES / "collected-static"  # the result of `collectstatic`; only the image has it
TEMPLATES = RESOURCES / "templates"
EXAMPLES = PACKAGE / "examples"  # applications for `whatif` and the page that imports them
PROGRAM = "k8sarch" if IS_INSTALLED else "python3 manage.py"  # what the user types before a command
IS_PREBUILT = not (RESOURCES / "esbuild.config.js").exists()
