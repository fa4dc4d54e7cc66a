"""`kubectl top`: prints the CPU and memory usage of nodes and pods.

Source: `k8s.io/kubectl/pkg/cmd/top/top_pod.go`, `top_node.go`, `pkg/metricsutil/metrics_printer.go`.
"""

from typing import TypeVar

from ...api.document import Document, get
from ...api.quantity import thousandths
from ...client.client import OnReply, Reply
from ..parser import UsageError
from ..printers import aligned
from ..verb import REQUEST_TIMEOUT, Verb

COLUMNS = ["CPU(cores)", "MEMORY(bytes)"]
NODE_COLUMNS = ["NAME", "CPU(cores)", "CPU(%)", "MEMORY(bytes)", "MEMORY(%)"]
UNKNOWN = ["<unknown>"] * 4
SORTED = ("", "cpu", "memory")
T = TypeVar("T")


class Top(Verb):
    """Prints resource usage."""

    usage = "kubectl top pods|nodes [NAME] [-n NAMESPACE | -A] [-l SELECTOR] [--containers] [--sort-by=cpu]"
    flags = (
        "all-namespaces",
        "selector",
        "containers",
        "sort-by",
        "no-headers",
        "field-selector",
        "sum",
        "show-capacity",
    )

    def check(self) -> None:
        what, *names = self.arguments.words or [""]
        self.is_about_nodes = what == "node"
        if not self.is_about_nodes and what != "pod":
            raise UsageError("error: say what to show: kubectl top pods, or kubectl top nodes")
        if self.arguments.flags.get("sort-by", "") not in SORTED:
            raise UsageError("error: --sort-by accepts only cpu or memory")
        self.name = names[0] if names else ""
        self.everywhere = self.arguments.has("all-namespaces")

    def begin(self) -> None:
        self.sizes: dict[str, Document] = {}  # node → its allocatable resources
        self.metrics: list[Document] = []
        plural = "nodes" if self.is_about_nodes else "pods"
        self.ask(f"{plural}.metrics.k8s.io", self.measured, self.name)
        if self.is_about_nodes:
            self.ask(plural, self.nodes_listed, "")

    def ask(self, resource: str, then: OnReply, name: str) -> None:
        """Get one object, or list all."""
        self.pending += 1
        self.client.call(
            "get" if name else "list",
            resource,
            None if self.is_about_nodes or self.everywhere else self.namespace,
            name or None,
            None,
            None,
            self.selectors,
            then,
            None,
            self.because,
            REQUEST_TIMEOUT,
        )

    def measured(self, reply: Reply, _: object) -> None:
        """Keep the metrics."""
        if reply.ok:
            self.metrics = reply.body.get("items", [reply.body])
        else:
            self.print_refusal(reply)
        self.finish()

    def nodes_listed(self, reply: Reply, _: object) -> None:
        """Keep the allocatable resources of the nodes."""
        if reply.ok:
            size = "status.capacity" if self.arguments.has("show-capacity") else "status.allocatable"
            named = {each["metadata"]["name"]: get(each, size, {}) for each in reply.body["items"]}
            self.sizes = {name: size for name, size in named.items() if self.name in ("", name)}
        else:
            self.print_refusal(reply)
        self.finish()

    def finish(self) -> None:
        """After the last reply, print the table."""
        if self.pending == 1 and not self.has_failed:
            rows = self.node_rows() if self.is_about_nodes else self.pod_rows()
            if rows:
                header = [] if self.arguments.has("no-headers") else [self.header()]
                self.output(aligned([*header, *rows]))
            else:
                where = "" if self.everywhere or self.is_about_nodes else f" in {self.namespace} namespace."
                self.notice(f"No resources found{where}")
        self.request_done()

    def header(self) -> list[str]:
        """The names of the columns."""
        if self.is_about_nodes:
            return NODE_COLUMNS
        names = ["POD", "NAME"] if self.arguments.has("containers") else ["NAME"]
        return ["NAMESPACE"] * self.everywhere + names + COLUMNS

    def node_rows(self) -> list[list[str]]:
        """One row for each node. A node that was not measured comes last."""
        measured = {each["metadata"]["name"]: amounts([each["usage"]]) for each in self.metrics}
        found = {name: used for name, used in measured.items() if name in self.sizes}  # others are deleted
        rows = []
        for name, used in self.in_order(list(found.items())):
            size = amounts([self.sizes[name]])
            shares = [
                f"{100 * part // whole if whole else 0}%" for part, whole in zip(used, size, strict=True)
            ]
            cpu, memory = texts(used)
            rows.append([name, cpu, shares[0], memory, shares[1]])
        return rows + [[name, *UNKNOWN] for name in self.sizes if name not in found]

    def pod_rows(self) -> list[list[str]]:
        """One row for each pod, or for each container."""
        rows: list[tuple[list[str], tuple[int, int]]] = []
        for each in self.metrics:
            metadata, containers = each["metadata"], each["containers"]
            names = [metadata["namespace"]] * self.everywhere + [metadata["name"]]
            if self.arguments.has("containers"):
                rows += [([*names, one["name"]], amounts([one["usage"]])) for one in containers]
            else:
                rows.append((names, amounts([one["usage"] for one in containers])))
        lines = [[*names, *texts(used)] for names, used in self.in_order(rows)]
        if rows and self.arguments.has("sum"):
            blank, total = (
                [""] * len(rows[0][0]),
                (sum(row[1][0] for row in rows), sum(row[1][1] for row in rows)),
            )
            lines += [[*blank, "________", "________"], [*blank, *texts(total)]]
        return lines

    def in_order(self, rows: list[tuple[T, tuple[int, int]]]) -> list[tuple[T, tuple[int, int]]]:
        """The rows in the order of --sort-by: the largest first."""
        field = SORTED.index(self.arguments.flags.get("sort-by", ""))
        return sorted(rows, key=lambda row: -row[1][field - 1]) if field else rows


def amounts(usages: list[dict[str, str]]) -> tuple[int, int]:
    """The sum in thousandths of a core, and in bytes."""
    cpu, memory = (sum(thousandths(each.get(name, "0")) for each in usages) for name in ("cpu", "memory"))
    return cpu, memory // 1_000


def texts(used: tuple[int, int]) -> list[str]:
    """Format CPU and memory: 12m and 34Mi."""
    return [f"{used[0]}m", f"{used[1] // 1024**2}Mi"]
