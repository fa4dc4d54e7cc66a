"""`kubectl get`: prints objects.

Source: `k8s.io/kubectl/pkg/cmd/get/get.go`.
"""

from typing import Any

from ...api import jsonpath
from ...api.document import Document
from ...api.quantity import thousandths
from ...api.resource import Resource
from ...apiserver.tables import TABLE
from ...client.client import Reply
from ...kernel.cost import charge
from ..output import OUTPUT_FLAGS
from ..parser import UsageError
from ..printers import aligned, full_name, table
from ..stream import Stream
from ..verb import FILE_FLAGS, SELECTORS, Verb, with_api_version

NO_TYPE = (
    'You must specify the type of resource to get. Use "kubectl api-resources" for a complete list of '
    "supported resources.\n\n"
    "error: Required resource not specified.\n"
    'Use "kubectl explain <resource>" for a detailed description of that resource '
    "(e.g. kubectl explain pods).\n"
    "See 'kubectl get -h' for help and examples"
)
SUBRESOURCES = ("status", "scale", "resize")
SORT_KEY_LENGTH_MAX = 300  # characters of a value that decide its place
COLUMNS = ("custom-columns", "custom-columns-file")


class Get(Verb):
    """Prints objects."""

    usage = (
        "kubectl get TYPE [NAME…] [-n NAMESPACE | -A] [-l SELECTOR] "
        "[-o wide|name|json|yaml|jsonpath=…|go-template=…|custom-columns=…] [-w]\nkubectl get --raw PATH"
    )
    flags = (
        *(*FILE_FLAGS, *SELECTORS, *OUTPUT_FLAGS, "all-namespaces", "ignore-not-found", "subresource", "raw"),
        *("show-labels", "show-kind", "label-columns", "no-headers", "sort-by"),
        *("watch", "watch-only", "output-watch-events"),
    )
    formats = (*COLUMNS, "wide")

    def check(self) -> None:
        arguments = self.arguments
        if not arguments.words and not self.has_files:
            raise UsageError(NO_TYPE)
        subresource = arguments.flags.get("subresource", "status")
        if subresource not in SUBRESOURCES:
            raise UsageError(
                f'error: invalid subresource value: "{subresource}". '
                f"Must be one of [{' '.join(SUBRESOURCES)}]"
            )
        self.columns = (
            parse_columns(self.format.name, self.format.text) if self.format.name in COLUMNS else []
        )
        self.order = parse_jsonpath(arguments.flags["sort-by"]) if arguments.flags.get("sort-by") else None
        self.set_targets(arguments.words, needs_name=False)
        self.everywhere = arguments.has("all-namespaces")
        self.form = {"as": TABLE} if self.format.name in ("", "wide") else {}
        if arguments.has("show-labels") and not self.form:
            raise UsageError(f"error: --show-labels option cannot be used with {self.format.name} printer")
        if self.form and self.order:
            self.form["includeObject"] = "Object"  # the field to sort by may be in no column
        self.is_watching = arguments.has("watch") or arguments.has("watch-only")
        self.widths: list[int] | None = [] if self.is_watching else None
        self.has_header = self.is_event = False
        self.event = "ADDED" if arguments.has("output-watch-events") else ""
        if self.event and not self.is_watching:
            raise arguments.mistake(
                "--output-watch-events option can only be used with --watch or --watch-only"
            )
        if self.is_watching and len(self.wanted) > 1:
            raise UsageError(
                "error: you may only specify a single resource type"
                if len({target.kind for target in self.wanted}) > 1
                else "error: watch is only supported on individual resources and resource collections - "
                f"{len(self.wanted)} resources were found"
            )

    def begin(self) -> None:
        self.found: list[tuple[type[Resource], Document] | None] = [None] * len(self.wanted)
        for number, target in enumerate(self.wanted):
            if target.name:
                subresource = self.arguments.flags.get("subresource")
                self.request("get", target, self.answered, number, options=self.form, subresource=subresource)
            else:
                self.request("list", target, self.answered, number, options={**self.selectors, **self.form})

    def answered(self, reply: Reply, number: int) -> None:
        """Handle the reply for one target. After the last one, print everything."""
        kind = self.wanted[number].kind
        if reply.ok:
            self.found[number] = (kind, reply.body)
        elif reply.reason != "NotFound" or not self.arguments.has("ignore-not-found"):
            self.print_refused_list(reply, kind)
        if self.pending == 1 and not self.arguments.has("watch-only"):
            with self.printing():
                self.show_found()
        if self.is_watching and reply.ok:
            self.watch(kind, reply.body)
        self.request_done()

    def watch(self, kind: type[Resource], body: Document) -> None:
        """Print each later change of what was read."""
        self.flush()
        target = self.wanted[0]
        options = {**self.selectors, **self.form, "resourceVersion": body["metadata"]["resourceVersion"]}
        if target.name:
            options["fieldSelector"] = f"metadata.name={target.name}"
        Stream(self, kind.plural, target.namespace, with_api_version(kind, options), self.changed_to)

    def changed_to(self, type_: str, document: Document, stream: Stream) -> None:
        """Print an object that has changed."""
        self.is_event, self.event = True, self.event and type_
        self.found = [(self.wanted[0].kind, document)]
        self.show_found()

    def show_found(self) -> None:
        """Print the objects, grouped by kind."""
        grouped: dict[type[Resource], list[Document]] = {}
        columns: dict[type[Resource], list[Document]] = {}
        for kind, body in filter(None, self.found):
            is_object = "name" in body["metadata"]  # a custom resource can have fields like those of a list
            columns[kind] = [] if is_object else body.get("columnDefinitions", [])
            items = [body] if is_object else body["rows"] if "rows" in body else body["items"]
            grouped.setdefault(kind, []).extend(items)
        if self.order:
            grouped = {kind: self.in_order(items, self.order) for kind, items in grouped.items()}
        shown = [(kind, items) for kind, items in grouped.items() if items]
        documents = [document for _, items in shown for document in items]
        is_quiet = self.has_failed or self.is_watching or self.arguments.has("ignore-not-found")
        if self.columns:
            self.show_columns(documents)
        elif self.format.shows_objects and self.is_watching:
            for document in documents:
                self.show(
                    self.wanted[0].kind,
                    {"type": self.event, "object": document} if self.event else document,
                    "",
                )
        elif self.format.shows_objects:
            is_single = len(self.wanted) == 1 and bool(self.wanted[0].name)
            if documents or not (is_single or self.arguments.has("ignore-not-found")):
                self.output(self.format.formatted(documents, is_single))
        elif self.format.name == "name":
            names = [full_name(kind, item["metadata"]["name"]) for kind, items in shown for item in items]
            if names:
                self.output("\n".join(names))
        elif shown:
            self.output("\n\n".join(self.format_table(kind, columns[kind], rows) for kind, rows in shown))
        elif not is_quiet:
            self.notice(self.nothing())

    def in_order(self, found: list[Document], path: list[jsonpath.Node]) -> list[Document]:
        """Sort objects, or the rows of a Table. Raises UsageError."""
        objects = [item.get("object", item) if self.form else item for item in found]
        values = [next(iter(jsonpath.values_at(path[0].value, document)), None) for document in objects]
        if found and all(value is None for value in values):
            if self.form:
                return []
            text = normalize_jsonpath(self.arguments.flags["sort-by"])
            raise UsageError(f'error: couldn\'t find any field with path "{text}" in the list of objects')
        return [
            item for _, item in sorted(zip(values, found, strict=True), key=lambda pair: sort_key(pair[0]))
        ]

    def show_columns(self, documents: list[Document]) -> None:
        """Print a table of the chosen columns."""
        rows = [
            [jsonpath.render_template(path, document, missing="<none>", gap=",") for _, path in self.columns]
            for document in documents
        ]
        is_first, self.has_header = not self.has_header, self.is_watching
        header = (
            [[name for name, _ in self.columns]] if is_first and not self.arguments.has("no-headers") else []
        )
        if header or rows:
            self.output(aligned([*header, *rows], self.widths))

    def format_table(self, kind: type[Resource], columns: list[Document], rows: list[Document]) -> str:
        """Return the table of one kind. If there are several kinds, the names include the kind."""
        shows_kind = len({target.kind for target in self.wanted}) > 1 or self.arguments.has("show-kind")
        is_first = not self.has_header
        self.has_header = self.is_watching
        return table(
            columns,
            rows,
            self.format.name == "wide",
            self.everywhere and kind.namespaced,
            self.arguments.has("show-labels"),
            is_first and not self.arguments.has("no-headers"),
            full_name(kind, "") if shows_kind else "",
            self.widths,
            self.arguments.comma_values("label-columns"),
            self.event,
        )

    def nothing(self) -> str:
        """Return the message for an empty result."""
        if self.everywhere or not any(target.kind.namespaced for target in self.wanted):
            return "No resources found"
        return f"No resources found in {self.namespace} namespace."


def normalize_jsonpath(path: str) -> str:
    """Return a JSONPath with the braces and the first dot, which a flag can leave out."""
    return "{." + path.removeprefix("{").removesuffix("}").removeprefix(".") + "}"


def parse_jsonpath(text: str) -> list[jsonpath.Node]:
    """Parse a JSONPath of a flag. Raises UsageError."""
    charge(10 + len(text))
    try:
        return jsonpath.parse_template(normalize_jsonpath(text))
    except jsonpath.Invalid as error:
        raise UsageError(f"error: error parsing jsonpath {text}, {error}") from error


def parse_columns(format: str, text: str) -> list[tuple[str, list[jsonpath.Node]]]:
    """Parse custom columns: HEADER:PATH,… or a file with a line of headers and one of paths. Raises
    UsageError."""
    if not text:
        raise UsageError("error: custom-columns format specified but no custom columns given")
    if format.endswith("file"):
        headers, _, paths = text.partition("\n")
        if not 0 < len(headers.split()) == len(paths.split()):
            raise UsageError(
                f"error: number of headers ({len(headers.split())}) and field specifications "
                f"({len(paths.split())}) don't match"
            )
        return list(zip(headers.split(), map(parse_jsonpath, paths.split()), strict=True))
    columns = []
    for column in text.split(","):
        name, colon, path = column.partition(":")
        if not colon or not path:
            raise UsageError(
                f"error: unexpected custom-columns spec: {column}, expected <header>:<json-path-expr>"
            )
        columns.append((name, parse_jsonpath(path)))
    return columns


def sort_key(value: Any) -> tuple[int, Any]:
    """Missing values come first, then numbers and quantities, then texts."""
    if value is None or isinstance(value, int | float):
        return value is not None, 1000 * (value or 0)
    text = jsonpath.text_of(value)[:SORT_KEY_LENGTH_MAX]
    charge(5 + len(text) // 10)
    try:
        return 1, thousandths(text)
    except ValueError:
        return 2, text
