"""Minifies, hashes and compresses the static files.

Our own modules keep their exports and their behaviour. Files of installed packages are not minified. With
DEBUG, nothing of this happens.
"""

import posixpath
import re
from collections.abc import Callable, Iterable, Iterator
from typing import Any

import minify_html
from django.core.files.base import ContentFile
from rcssmin import cssmin
from whitenoise.storage import CompressedManifestStaticFilesStorage

from k8sarch.site.bundle import bundle_files, modules_in_bundle

ENTRY, BUNDLE = "js/sandbox/main.js", "js/sandbox/bundle.js"
# Entries of the pages around the map. Nothing imports them, so each becomes its own bundle.
AROUND = ("js/lesson/main.js", "js/site/class_bar.js")

# The minifier keeps comments that may be licences or annotations, each at the start of a line. Ours are
# neither.
ANNOTATIONS = re.compile(r"^\s*(/\*\*.*?\*/|//[^\n]*)\n?", re.MULTILINE | re.DOTALL)
BEGIN, END = "<script type=module>", "</script>"


def smaller_module(text: str) -> str:
    """Minify JavaScript. Raises ValueError if `text` contains the end tag of a script."""
    if END in text:
        raise ValueError(f"{END} stands in a module")
    minified = minify_html.minify(f"{BEGIN}{text}{END}", minify_js=True)
    return ANNOTATIONS.sub("", minified.removeprefix(BEGIN).removesuffix(END))


IMPORTED_SHEET = re.compile(r'@import "([^"]+)";\n?')

HTMX = ("django_htmx/htmx-2.min.", "django_htmx/ext/hx-ws-2.min.")
OURS: dict[str, Callable[[str], str]] = {"js/": smaller_module, "css/": cssmin}


class SmallStaticFilesStorage(CompressedManifestStaticFilesStorage):
    """Bundles and minifies the collected copies of our own files before Django adds the hashes."""

    def post_process(self, paths: dict[str, Any], dry_run: bool = False, **options: Any) -> Iterator[Any]:
        """Yield what Django's storage yields for each file: old name, new name, whether it was processed."""
        if dry_run:
            return
        if ENTRY in paths:
            held = modules_in_bundle(ENTRY, BUNDLE, self.text_of)
            texts = bundle_files(ENTRY, BUNDLE, self.text_of)
            for entry in AROUND:
                texts |= bundle_files(entry, entry, self.text_of, held)
            for name, text in texts.items():
                self.put(name, text)
                paths[name] = (self, name)
        for name in sorted(each for each in paths if each.startswith("css/")):
            self.put(name, self.whole_sheet(name))
        for name in sorted(paths):
            smaller = next((each for start, each in OURS.items() if name.startswith(start)), None)
            if smaller is not None:
                self.put(name, smaller(self.text_of(name)))
                paths[name] = (self, name)
        yield from super().post_process(paths, dry_run, **options)

    def compress_files(self, paths: Iterable[str]) -> Iterator[tuple[str, str]]:
        """Compress what pages for learners and instructors ask for. The files of Django's admin would take
        most of the time."""
        yield from super().compress_files({path for path in paths if path.startswith((*OURS, *HTMX))})

    def text_of(self, name: str) -> str:
        """Return the text of a collected file."""
        with self.open(name) as file:
            return file.read().decode()

    def whole_sheet(self, name: str) -> str:
        """Return a style sheet with its imports included, so that the browser sends one request."""
        folder = posixpath.dirname(name)

        def taken(match: re.Match[str]) -> str:
            return self.whole_sheet(posixpath.normpath(posixpath.join(folder, match[1])))

        return IMPORTED_SHEET.sub(taken, self.text_of(name))

    def put(self, name: str, text: str) -> None:
        """Write a file, or replace it."""
        self.delete(name)
        self._save(name, ContentFile(text.encode()))
