"""`kubectl get`: prints objects.

Source: `k8s.io/kubectl/pkg/cmd/get/get.go`.
Simplified: `-o go-template` is missing.
"""

from typing import Any

import orjson

from ...api import jsonpath
from ...api.document import Document, get
from ...api.errors import StatusError
from ...api.resource import Resource
from ...apiserver.tables import TABLE
from ...client.client import Reply
from ...kernel.cost import charge
from ..local_port import reply_from
from ..parser import UsageError, targets
from ..printers import FORMATS, aligned, document_text, full_name, table
from ..raw_request import RawRequest
from ..stream import Stream
from ..verb import REQUEST_TIMEOUT, Verb

NO_TYPE = (
    'You must specify the type of resource to get. Use "kubectl api-resources" for a complete list of '
    "supported resources.\n\n"
    "error: Required resource not specified.\n"
    'Use "kubectl explain <resource>" for a detailed description of that resource '
    "(e.g. kubectl explain pods).\n"
    "See 'kubectl get -h' for help and examples"
)
OPTIONS = {"selector": "labelSelector", "field-selector": "fieldSelector"}


class Get(Verb):
    """Prints objects."""

    usage = (
        "kubectl get TYPE [NAME…] [-n NAMESPACE | -A] [-l SELECTOR] "
        "[-o wide|name|json|yaml|jsonpath=…|custom-columns=…] [-w]\nkubectl get --raw PATH"
    )
    flags = (
        "output",
        "selector",
        "all-namespaces",
        "field-selector",
        "show-labels",
        "label-columns",
        "no-headers",
        "sort-by",
        "watch",
        "watch-only",
        "raw",
    )
    short = {"L": "label-columns"}

    def check(self) -> None:
        self.raw = self.arguments.flags.get("raw", "")
        if self.raw:
            if self.arguments.words:
                raise UsageError("error: arguments may not be passed when --raw is specified")
            return
        if not self.arguments.words:
            raise UsageError(NO_TYPE)
        self.format, _, template = self.arguments.flags.get("output", "").partition("=")
        if self.format not in FORMATS:
            raise UsageError(
                f'error: unable to match a printer suitable for the output format "{self.format}", '
                "allowed formats are: custom-columns,json,jsonpath,name,wide,yaml"
            )
        self.read_template(template)
        self.wanted = targets(self.arguments.words)
        self.everywhere = self.arguments.has("all-namespaces")
        self.options = {
            option: self.arguments.flags[flag]
            for flag, option in OPTIONS.items()
            if flag in self.arguments.flags
        }
        self.form = {"as": TABLE} if self.format in ("", "wide") else {}
        if self.form and "sort-by" in self.arguments.flags:
            self.form["includeObject"] = "Object"  # the field to sort by may be in no column
        if any(name is not None for _, name in self.wanted):
            if self.everywhere:
                raise UsageError("error: a resource cannot be retrieved by name across all namespaces")
            if self.options:
                raise UsageError("error: name cannot be provided when a selector is specified")
        self.is_watching = self.arguments.has("watch") or self.arguments.has("watch-only")
        self.widths: list[int] | None = [] if self.is_watching else None
        self.has_header = self.is_event = False
        if self.is_watching and len(self.wanted) > 1:
            raise UsageError(
                "error: you may only specify a single resource type"
                if len({kind for kind, _ in self.wanted}) > 1
                else "error: watch is only supported on individual resources and resource collections - "
                f"{len(self.wanted)} resources were found"
            )

    def read_template(self, template: str) -> None:
        """Parse what the format needs: a JSONPath, or columns. Raises UsageError."""
        self.columns: list[tuple[str, list[jsonpath.Node]]] = []
        if self.format not in ("jsonpath", "custom-columns"):
            return
        if not template:
            raise UsageError("error: template format specified but no template given")
        charge(len(template) + 10 * template.count(","))
        try:
            if self.format == "jsonpath":
                self.template = jsonpath.parsed(template)
                return
            for column in template.split(","):
                name, colon, path = column.partition(":")
                if not colon or not path:
                    raise UsageError(
                        f"error: unexpected custom-columns spec: {column}, expected <header>:<json-path-expr>"
                    )
                path = path if path.startswith("{") else "{." + path.removeprefix(".") + "}"
                self.columns.append((name, jsonpath.parsed(path)))
        except jsonpath.Invalid as error:
            raise UsageError(f"error: error parsing jsonpath {template}, {error}") from error

    def begin(self) -> None:
        if self.raw:
            try:
                RawRequest(self, self.raw_answered).send("GET", self.raw)
            except StatusError as error:
                self.fail(f"Error from server ({error.reason}): {error.message}")
            return
        self.found: list[tuple[type[Resource], Document] | None] = [None] * len(self.wanted)
        self.pending = len(self.wanted)
        for number, (kind, name) in enumerate(self.wanted):
            asked: dict[str, Any] = {
                "then": self.answered,
                "argument": (number, kind),
                "because": self.because,
                "timeout": REQUEST_TIMEOUT,
            }
            if name is None:
                namespace = None if self.everywhere else self.namespace_for(kind)
                self.client.list(kind.plural, namespace, {**self.options, **self.form}, **asked)
            else:
                self.client.get(kind.plural, name, self.namespace_for(kind), options=self.form, **asked)

    def raw_answered(self, reply: Reply, body: Any, _: object) -> None:
        """Print an answer as it came."""
        if not reply.ok:
            self.print_refusal(reply)
        elif isinstance(body, dict):
            is_proxied = "response" in body and "kind" not in body
            self.output(reply_from(body["response"]).text if is_proxied else orjson.dumps(body).decode())
        else:
            self.output(body.removesuffix("\n"))
        self.end()

    def answered(self, reply: Reply, asked: tuple[int, type[Resource]]) -> None:
        """Handle the reply for one target. After the last one, print everything."""
        number, kind = asked
        if reply.ok:
            self.print_warnings(reply)
            self.found[number] = (kind, reply.body)
        elif reply.reason == "BadRequest" and self.options:
            version = kind.api_version if kind.group() else f"/{kind.api_version}"
            labels, fields = (self.options.get(option, "") for option in OPTIONS.values())
            self.print_error(
                f'Error from server (BadRequest): Unable to find "{version}, Resource={kind.plural}" that '
                f'match label selector "{labels}", field selector "{fields}": {reply.message}'
            )
        else:
            self.print_refusal(reply)
        if self.pending == 1 and not self.arguments.has("watch-only"):
            with self.printing():
                self.show()
        if self.is_watching and reply.ok:
            self.watch(kind, reply.body)
        self.request_done()

    def watch(self, kind: type[Resource], body: Document) -> None:
        """Print each later change of what was read."""
        self.flush()
        name = self.wanted[0][1]
        options = {**self.options, **self.form, "resourceVersion": body["metadata"]["resourceVersion"]}
        if name is not None:
            options["fieldSelector"] = f"metadata.name={name}"
        namespace = None if self.everywhere else self.namespace_for(kind)
        Stream(self, kind.plural, namespace, options, self.changed_to)

    def changed_to(self, _: str, document: Document, stream: Stream) -> None:
        """Print an object that has changed."""
        self.is_event = True
        self.found = [(self.wanted[0][0], document)]
        self.show()

    def show(self) -> None:
        """Print the objects, grouped by kind."""
        grouped: dict[type[Resource], list[Document]] = {}
        columns: dict[type[Resource], list[Document]] = {}
        for kind, body in filter(None, self.found):
            is_object = "name" in body["metadata"]  # a custom resource can have fields like those of a list
            columns[kind] = [] if is_object else body.get("columnDefinitions", [])
            found = [body] if is_object else body["rows"] if "rows" in body else body["items"]
            grouped.setdefault(kind, []).extend(found)
        if "sort-by" in self.arguments.flags:
            path = self.arguments.flags["sort-by"].strip("{}").removeprefix(".")
            grouped = {
                kind: sorted(found, key=SortKey(path, bool(self.form)).of) for kind, found in grouped.items()
            }
        shown = [(kind, found) for kind, found in grouped.items() if found]
        if self.format in ("jsonpath", "custom-columns"):
            self.show_template([document for _, documents in shown for document in documents])
        elif self.format in ("json", "yaml"):
            self.show_documents([document for _, documents in shown for document in documents])
        elif not shown:
            if not self.has_failed and not self.is_watching:
                self.output(self.nothing([kind for kind, _ in self.wanted]))
        elif self.format == "name":
            self.output(
                "\n".join(
                    full_name(kind, each["metadata"]["name"])
                    for kind, documents in shown
                    for each in documents
                )
            )
        else:
            self.output("\n\n".join(self.table_of(kind, columns[kind], rows) for kind, rows in shown))

    def show_template(self, documents: list[Document]) -> None:
        """Print what a JSONPath finds, or a table of the chosen columns."""
        if self.format == "custom-columns":
            rows = [
                [jsonpath.rendered(path, each, missing="<none>", gap=",") for _, path in self.columns]
                for each in documents
            ]
            header = [] if self.arguments.has("no-headers") else [[name for name, _ in self.columns]]
            if header or rows:
                self.output(aligned([*header, *rows]))
        elif documents or not self.is_single:
            whole = {"apiVersion": "v1", "kind": "List", "items": documents}
            self.output(jsonpath.rendered(self.template, documents[0] if self.is_single else whole))

    @property
    def is_single(self) -> bool:
        """Whether one object was asked for by its name, or has changed."""
        return self.is_event or len(self.wanted) == 1 and self.wanted[0][1] is not None

    def show_documents(self, documents: list[Document]) -> None:
        """Print the objects as JSON or YAML."""
        if documents or not (self.is_single or self.has_failed):
            self.output(document_text(documents, self.is_single, self.format))

    def table_of(self, kind: type[Resource], columns: list[Document], rows: list[Document]) -> str:
        """Return the table of one kind. If there are several kinds, the names include the kind."""
        several = len({kind.kind for kind, _ in self.wanted}) > 1
        is_first = not self.has_header
        self.has_header = self.is_watching
        return table(
            columns,
            rows,
            self.format == "wide",
            self.everywhere and kind.namespaced,
            self.arguments.has("show-labels"),
            is_first and not self.arguments.has("no-headers"),
            full_name(kind, "") if several else "",
            self.widths,
            [key for key in self.arguments.flags.get("label-columns", "").split(",") if key],
        )

    def nothing(self, kinds: list[type[Resource]]) -> str:
        """Return the message for an empty result."""
        if self.everywhere or not any(kind.namespaced for kind in kinds):
            return "No resources found"
        return f"No resources found in {self.namespace} namespace."


class SortKey:
    """A field path to sort by. Missing values come first, then numbers, then strings."""

    def __init__(self, path: str, is_table: bool) -> None:
        self.path = path[: jsonpath.TEMPLATE_MAX]
        self.is_table = is_table

    def of(self, document: Document) -> tuple[object, ...]:
        """Return the sort key of a document, or of a row of a Table."""
        value = get(document.get("object", document) if self.is_table else document, self.path)
        if isinstance(value, int):
            return True, 0, value
        return value is not None, 1, jsonpath.text_of(value)
