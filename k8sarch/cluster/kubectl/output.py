"""The formats of `--output` that most verbs share, and the kinds of text that a command prints.

Source: `k8s.io/cli-runtime/pkg/genericclioptions/print_flags.go`, `kube_template_flags.go`, `pkg/printers`.
"""

from collections.abc import Sequence
from typing import Any

from ..api import jsonpath
from ..api.document import Document, without
from ..kernel.cost import charge
from . import go_template
from .parser import Arguments, UsageError
from .printers import document_text, go_json, json_text

DOCUMENTS = ("json", "yaml")
GO_TEMPLATES = ("go-template", "go-template-file", "template", "templatefile")
TEMPLATES = (*GO_TEMPLATES, "jsonpath", "jsonpath-as-json", "jsonpath-file")
FORMATS = (*DOCUMENTS, *TEMPLATES, "name")
OUTPUT_FLAGS = ("output", "template", "show-managed-fields")
SHOWN_MAX = 2_000  # characters of an object in an error
MANAGED_FIELDS = ("metadata", "managedFields")


class Notice(str):
    """A line for the standard error that does not make the command fail."""

    __slots__ = ()


class Fragment(str):
    """Output without a line feed after it, such as that of a template."""

    __slots__ = ()


def join_output(texts: list[str]) -> str:
    """Return what a command has printed as one text."""
    return "".join(text if isinstance(text, Fragment) else f"{text}\n" for text in texts)


def template_file(arguments: Arguments) -> str:
    """Return the name of the file that `--output` names, or ""."""
    name, _, rest = arguments.flags.get("output", "").partition("=")
    return rest or arguments.flags.get("template", "") if name.endswith("file") else ""


class OutputFormat:
    """The value of `--output`. `more`: the formats that only this verb has. Raises UsageError."""

    def __init__(self, arguments: Arguments, more: tuple[str, ...] = ()) -> None:
        flags = arguments.flags
        value = flags.get("output") or ("go-template" if flags.get("template") else "")
        self.name, _, text = value.partition("=")
        if self.name and self.name not in (*FORMATS, *more):
            raise UsageError(
                f'error: unable to match a printer suitable for the output format "{value}", '
                f"allowed formats are: {','.join(sorted((*FORMATS, *more)))}"
            )
        self.shows_managed_fields = arguments.has("show-managed-fields")
        self.text = arguments.files.get(template_file(arguments), text or flags.get("template", ""))
        if self.name in TEMPLATES:
            self.parse_template()

    def parse_template(self) -> None:
        if not self.text:
            raise UsageError("error: template format specified but no template given")
        charge(len(self.text))
        try:
            if self.name in GO_TEMPLATES:
                self.go_template = go_template.parse_template(self.text)
            else:
                self.jsonpath = jsonpath.parse_template(self.text)
        except jsonpath.Invalid as error:
            raise UsageError(f"error: error parsing jsonpath {self.text}, {error}") from error
        except go_template.Invalid as error:
            raise UsageError(f"error: error parsing template {self.text}, {error}") from error

    @property
    def shows_objects(self) -> bool:
        """Whether it prints the contents of objects, not their names or a table."""
        return self.name in (*DOCUMENTS, *TEMPLATES)

    def formatted(self, documents: list[Document], is_single: bool = True) -> str:
        """Format one object, or a List of them. Raises UsageError if a template cannot be filled in."""
        if self.name in DOCUMENTS:
            if not self.shows_managed_fields:
                documents = [without(document, MANAGED_FIELDS) for document in documents]
            return document_text(documents, is_single, self.name)
        list_document = {
            "apiVersion": "v1",
            "kind": "List",
            "items": documents,
            "metadata": {"resourceVersion": ""},
        }
        value = documents[0] if is_single else list_document
        if self.name == "jsonpath-as-json":
            paths = [node.value for node in self.jsonpath if node.kind != "text"]
            return "\n".join(json_text(jsonpath.values_at(path, value)) for path in paths)
        if self.name not in GO_TEMPLATES:
            if problem := find_index_error(self.jsonpath, value):
                raise UsageError(
                    f"error: error executing jsonpath {go_json(self.text)}: Error executing template: "
                    f"{problem}. Printing more information for debugging the template:\n"
                    f"\ttemplate was:\n\t\t{self.text}\n"
                    f"\tobject given to jsonpath engine was:\n\t\t{go_json(value)[:SHOWN_MAX]}"
                )
            return Fragment(jsonpath.render_template(self.jsonpath, value))
        try:
            return Fragment(go_template.render(self.go_template, value))
        except go_template.Invalid as error:
            raise UsageError(f'error: error executing template "{self.text}": {error}') from error


def find_index_error(nodes: Sequence[jsonpath.Node], value: Any) -> str:
    """Return why a template cannot be filled in, or "". A key may be missing, but not the item of a list."""
    for node in nodes:
        for position, (kind, index) in enumerate(node.value if node.kind != "text" else ()):
            for container in jsonpath.values_at(node.value[:position], value) if kind == "index" else ():
                if isinstance(container, dict):
                    return "map[string]interface {} is not array or slice"
                if isinstance(container, list) and not -len(container) <= index < len(container):
                    return f"array index out of bounds: index {index}, length {len(container)}"
        for item in jsonpath.values_at(node.value, value) if node.body else ():
            if problem := find_index_error(node.body, item):
                return problem
    return ""
