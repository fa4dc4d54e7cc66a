"""`kubectl kustomize`: prints the objects of a kustomization, which `inputs.py` has built.

Source: kustomize `kustomize/commands/build/build.go`.
"""

import posixpath

from ...kernel.files import FileFault, Files
from ..output import Fragment
from ..parser import UsageError
from ..printers import yaml_text
from ..verb import Verb


class Kustomize(Verb):
    """Prints the objects of a kustomization."""

    usage = "kubectl kustomize [FOLDER] [-o FILE]"
    flags = ("output", "load-restrictor")

    def prepare(self) -> None:
        """This verb sends no request, and its --output is a file."""

    def check(self) -> None:
        if len(self.arguments.words) > 1:
            raise UsageError("error: specify one path to kustomization.yaml")

    def begin(self) -> None:
        name = self.arguments.flags.get("output")
        with self.printing():
            text = "---\n".join(map(yaml_text, self.arguments.documents))
            if name and self.run is not None:
                self.save(self.run.tasks.files, name, posixpath.join(self.run.task.folder, name), text)
            else:
                self.output(Fragment(text))
        self.end()

    def save(self, files: Files, name: str, path: str, text: str) -> None:
        try:
            files.write(posixpath.normpath(path), text)
        except FileFault as fault:
            self.print_error(f"error: open {name}: {str(fault).lower()}")
