"""Hooks with which Hatchling builds the wheel: `uv build` or `pip wheel --no-deps .`"""

import subprocess
import sys
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

from hatchling.builders.hooks.plugin.interface import BuildHookInterface
from hatchling.metadata.plugin.interface import MetadataHookInterface


class Dependencies(MetadataHookInterface):
    """Takes the dependencies from requirements.in."""

    def update(self, metadata: dict[str, Any]) -> None:
        lines = Path(self.root, "requirements.in").read_text(encoding="utf-8").splitlines()
        metadata["dependencies"] = [text for line in lines if (text := line.partition("#")[0].strip())]


class Resources(BuildHookInterface):
    """Puts the templates and the built static files into the package (see k8sarch/paths.py)."""

    def initialize(self, version: str, build_data: dict[str, Any]) -> None:
        self.static = TemporaryDirectory()
        if version == "editable":  # it uses the files of the clone
            return
        command = [sys.executable, "-m", "k8sarch.frontend", self.static.name]
        subprocess.run(command, cwd=self.root, check=True)
        build_data["force_include"] |= {self.static.name: "k8sarch/static", "templates": "k8sarch/templates"}

    def finalize(self, version: str, build_data: dict[str, Any], artifact_path: str) -> None:
        self.static.cleanup()
