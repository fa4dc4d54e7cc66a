"""Gives `collectstatic` the built static files, and compresses them. With DEBUG, the sources are served."""

import shutil
from collections.abc import Iterable, Iterator
from typing import Any

from django.conf import settings
from django.contrib.staticfiles.finders import FileSystemFinder
from django.contrib.staticfiles.utils import get_files
from django.core.files.storage import FileSystemStorage
from whitenoise.storage import CompressedManifestStaticFilesStorage

from k8sarch import frontend, paths

COMPRESSED = ("js/", "css/", "django_htmx/htmx-2.min.", "django_htmx/ext/hx-ws-2.min.")


class BuildFinder(FileSystemFinder):
    """Finds single files among the sources, but lists the output of esbuild for `collectstatic`."""

    def list(self, ignore_patterns: Iterable[str] | None) -> Iterator[tuple[str, Any]]:
        folder = paths.STATIC
        if not paths.IS_PREBUILT:
            folder = settings.DATA_DIR / "build"  # not in the clone, which several servers may share
            shutil.rmtree(folder, ignore_errors=True)
            frontend.build(folder)
        storage = FileSystemStorage(folder)
        return ((name, storage) for name in get_files(storage, ignore_patterns))


class Storage(CompressedManifestStaticFilesStorage):
    """Compresses only the files of our own pages. Those of Django's admin would take most of the time."""

    def compress_files(self, names: Iterable[str]) -> Iterator[tuple[str, str]]:
        yield from super().compress_files({name for name in names if name.startswith(COMPRESSED)})
