"""`kubectl label`: sets and removes labels. `annotate` does the same for annotations.

Source: `k8s.io/kubectl/pkg/cmd/label/label.go`, `annotate/annotate.go`.
"""

from typing import ClassVar

from ...api.document import Document
from ...api.resource import Resource
from ...api.selectors import VALUE
from ..parser import UsageError
from ..verb import FILE_FLAGS, SELECTORS, WRITE_FLAGS, Verb

INVALID_VALUE = (
    "a valid label must be an empty string or consist of alphanumeric characters, '-', '_' or '.', and must "
    "start and end with an alphanumeric character (e.g. 'MyValue',  or 'my_value',  or '12345', regex used "
    "for validation is '(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?')"
)
VALUE_MAX = 63


class Label(Verb):
    """Changes labels."""

    usage = "kubectl label TYPE NAME KEY=VALUE… KEY-… [--overwrite] [--list]"
    flags = (
        *(*FILE_FLAGS, *SELECTORS, *WRITE_FLAGS),
        *("overwrite", "all", "all-namespaces", "list", "local", "resource-version"),
    )
    field: ClassVar[str] = "labels"
    noun: ClassVar[str] = "label"

    def check(self) -> None:
        words = self.arguments.words
        settings = [word for word in words if "=" in word]
        removals = [word for word in words if word.endswith("-") and "=" not in word]
        changes = frozenset((*settings, *removals))
        first = next((place for place, word in enumerate(words) if word in changes), len(words))
        for word in words[first:]:
            if word not in changes:
                raise UsageError(f"error: all resources must be specified before {self.noun} changes: {word}")
        if not first and not self.has_files:
            raise UsageError(
                "error: one or more resources must be specified as <resource> <name> or <resource>/<name>"
            )
        if not changes and not self.arguments.has("list"):
            raise UsageError(f"error: at least one {self.noun} update is required")
        for word in settings:
            self.check_setting(word)
        self.values: dict[str, str | None] = {
            key: value for key, _, value in (word.partition("=") for word in settings)
        }
        for word in removals:
            if word[:-1] in self.values:
                raise UsageError(f"error: can not both modify and remove a {self.noun} in the same command")
            self.values[word[:-1]] = None
        self.set_targets(words[:first])

    def check_setting(self, word: str) -> None:
        """Raise UsageError if KEY=VALUE is invalid."""
        value = word.partition("=")[2]
        if "=" in value:
            raise UsageError(f"error: invalid label spec: {word}")
        if not VALUE.match(value):
            why = f"must be no more than {VALUE_MAX} characters" if len(value) > VALUE_MAX else INVALID_VALUE
            raise UsageError(f'error: invalid label value: "{word}": {why}')

    def begin(self) -> None:
        self.visit_all()

    def process(self, document: Document, kind: type[Resource], name: str) -> None:
        present = document["metadata"].get(self.field) or {}
        taken = [
            key
            for key, value in self.values.items()
            if value is not None and present.get(key, value) != value
        ]
        if taken and not self.arguments.has("overwrite"):
            for text in self.conflicts({key: present[key] for key in taken}):
                self.print_error(text)
        elif self.arguments.has("list"):
            for key, value in (present | self.values).items():
                if value is not None:
                    self.output(f"{key}={value}")
        else:
            metadata: Document = {self.field: self.values}
            if "resource-version" in self.arguments.flags:
                metadata["resourceVersion"] = self.arguments.flags["resource-version"]
            self.change(kind, document, {"metadata": metadata}, self.operation(present), patch_type="merge")

    def operation(self, present: Document) -> str:
        """Report the labels that cannot be removed, and return the word for the result."""
        for key, value in self.values.items():
            if value is None and key not in present:
                self.output(f'label "{key}" not found.')
        if all(present.get(key) == value for key, value in self.values.items()):
            return "not labeled"
        left = [value for value in (present | self.values).values() if value is not None]
        is_removal = len(left) < len(present) and not self.arguments.has("overwrite")
        return "unlabeled" if is_removal else "labeled"

    def conflicts(self, taken: Document) -> list[str]:
        """Return the errors for values that would be overwritten."""
        return [
            f"error: '{key}' already has a value ({value}), and --overwrite is false"
            for key, value in taken.items()
        ]
