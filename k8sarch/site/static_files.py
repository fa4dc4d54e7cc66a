"""Gives `collectstatic` the built static files, and compresses them. With DEBUG, they are built on demand."""

import logging
import shutil
import threading
from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import Any

from django.conf import settings
from django.contrib.staticfiles.finders import FileSystemFinder
from django.contrib.staticfiles.utils import get_files
from django.core.files.storage import FileSystemStorage
from whitenoise.storage import CompressedManifestStaticFilesStorage

from k8sarch import frontend, paths

log = logging.getLogger(__name__)
COMPRESSED = ("js/", "css/", "django_htmx/htmx-2.min.", "django_htmx/ext/hx-ws-2.min.")
CHUNKS = "js/chunks/"


class BuildFinder(FileSystemFinder):
    """Finds the output of esbuild: all of it for `collectstatic`, and with DEBUG single files."""

    _lock = threading.Lock()
    _built_from: frozenset[tuple[Path, int]] = frozenset()

    def find_location(self, root: str, path: str, prefix: str | None = None) -> str | None:
        if settings.DEBUG and not paths.IS_PREBUILT:
            root = str(self._current_build())
        return super().find_location(root, path, prefix)

    def _current_build(self) -> Path:
        """Build again if a source has changed. If that fails, the earlier build is served."""
        folder = settings.DATA_DIR / "debug-build"
        with self._lock:
            # The templates name the entry points.
            files = (*paths.STATIC.rglob("*"), *paths.TEMPLATES.rglob("*"), frontend.CONFIG, frontend.LOCK)
            sources = frozenset((file, file.stat().st_mtime_ns) for file in files if file.is_file())
            if sources != self._built_from:
                self._built_from = sources
                try:
                    frontend.build(folder)
                except SystemExit as error:
                    log.warning("%s", error)
        return folder

    def list(self, ignore_patterns: Iterable[str] | None) -> Iterator[tuple[str, Any]]:
        folder = paths.STATIC
        if not paths.IS_PREBUILT:
            folder = settings.DATA_DIR / "build"  # not in the clone, which several servers may share
            shutil.rmtree(folder, ignore_errors=True)
            frontend.build(folder)
        storage = FileSystemStorage(folder)
        return ((name, storage) for name in get_files(storage, ignore_patterns))


class Storage(CompressedManifestStaticFilesStorage):
    """Compresses only the files that our own pages request, because compressing is most of the build."""

    def compress_files(self, names: Iterable[str]) -> Iterator[tuple[str, str]]:
        # Each file exists with and without a hash. Scripts import a chunk by the name from esbuild.
        requested = {
            name if name.startswith(CHUNKS) else hashed_name
            for name, hashed_name in self.hashed_files.items()
            if name.startswith(COMPRESSED)
        }
        yield from super().compress_files(requested.intersection(names))
