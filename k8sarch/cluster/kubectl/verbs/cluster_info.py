"""`kubectl version`, `cluster-info`, `api-resources` and `api-versions`: what the API server is and serves.

Source: `k8s.io/kubectl/pkg/cmd/version/version.go`, `clusterinfo/clusterinfo.go`,
`apiresources/apiresources.go`.
"""

from ...api.custom_kinds import CustomResource
from ...api.document import Document
from ...apiserver.discovery import discovery_document, served_version, version_info
from ...apiserver.messages import Request
from ...client.client import Reply
from ...installation.packages import installed
from ...installation.versions import NEWEST
from ..parser import DISCOVERED, UsageError, unsupported_error
from ..printers import aligned
from ..verb import REQUEST_TIMEOUT, Verb

KUSTOMIZE_VERSION = "v5.8.1"
HEADER = ["NAME", "SHORTNAMES", "APIVERSION", "NAMESPACED", "KIND", "VERBS", "CATEGORIES"]


class ClusterInfo(Verb):
    """Prints where the control plane is."""

    usage = "kubectl cluster-info"

    def check(self) -> None:
        if self.arguments.path == "cluster-info dump":
            raise unsupported_error("kubectl cluster-info dump")
        if self.arguments.words:
            raise self.arguments.mistake(f"unexpected arguments: [{' '.join(self.arguments.words)}]")
        self.custom = DISCOVERED.get()

    def begin(self) -> None:
        """Send a request to see whether the API server can be reached."""
        self.pending = 1
        request = Request(0, "get", "", options={"forPath": ("/version",)})
        self.client.send(request, self.answered, None, self.because, REQUEST_TIMEOUT)

    def answered(self, reply: Reply, _: object) -> None:
        """Print the text if the API server has answered, even with an error."""
        if reply.ok or "metadata" in reply.body:
            with self.printing():
                self.output(self.text())
        else:
            self.print_refusal(reply)
        self.request_done()

    def text(self) -> str:
        """What to print."""
        return (
            f"Kubernetes control plane is running at {self.endpoint.url}\n\n"
            "To further debug and diagnose cluster problems, use 'kubectl cluster-info dump'."
        )


class Version(ClusterInfo):
    """Prints the versions of kubectl and of the API server."""

    usage = "kubectl version [--client] [-o json|yaml]"
    flags = ("client", "output")

    def begin(self) -> None:
        if self.arguments.has("client"):
            with self.printing():
                self.output(self.text())
            self.end()
        else:
            super().begin()

    def text(self) -> str:
        client = self.terminal.client
        files = self.run.tasks.files if self.run else self.terminal.machine.files
        client_version = version_info(str(installed(files, "kubectl") or NEWEST))
        server_version = served_version(self.terminal.world, client.server)
        server = {} if self.arguments.has("client") else {"serverVersion": server_version}
        if self.format.shows_objects:
            return self.format.formatted(
                [{"clientVersion": client_version, "kustomizeVersion": KUSTOMIZE_VERSION, **server}]
            )
        lines = f"Client Version: {client_version['gitVersion']}\nKustomize Version: {KUSTOMIZE_VERSION}"
        return f"{lines}\nServer Version: {server_version['gitVersion']}" if server else lines


class ApiVersions(ClusterInfo):
    """Prints the groups and versions of the API."""

    usage = "kubectl api-versions"

    def text(self) -> str:
        return "\n".join(sorted(["v1", *group_versions(self.custom)]))


class ApiResources(ClusterInfo):
    """Prints the kinds of the API."""

    usage = (
        "kubectl api-resources [--api-group=GROUP] [--namespaced=true|false] [--verbs=list] [-o name|wide]"
    )
    flags = ("api-group", "namespaced", "output", "no-headers", "verbs", "categories", "sort-by")
    formats = ("wide",)

    def check(self) -> None:
        super().check()
        if self.arguments.flags.get("sort-by", "name") not in ("name", "kind"):
            raise UsageError("error: --sort-by accepts only name or kind")

    def text(self) -> str:
        by_key: dict[tuple[str, str], Document] = {}  # the preferred version of a group comes first
        for version in ["v1", *group_versions(self.custom)]:
            group = version.rpartition("/")[0]
            for entry in discovery_document(f"/apis/{version}" if group else "/api/v1", custom=self.custom)[
                "resources"
            ]:
                if self.is_wanted(group, entry):
                    by_key.setdefault(
                        (group, entry["name"]), {**entry, "group": group, "apiVersion": version}
                    )
        entries = [by_key[key] for key in sorted(by_key)]
        if order := self.arguments.flags.get("sort-by"):
            entries.sort(key=lambda entry: entry[order])
        if self.format.name == "name":
            return "\n".join(f"{entry['name']}.{entry['group']}".rstrip(".") for entry in entries)
        if self.format.shows_objects:
            return self.format.formatted(
                [{"apiVersion": "v1", "kind": "APIResourceList", "resources": entries}]
            )
        rows = [*([] if self.arguments.has("no-headers") else [HEADER]), *map(row_of, entries)]
        return aligned([row if self.format.name else row[:-2] for row in rows])

    def is_wanted(self, group: str, entry: Document) -> bool:
        flags, scope = self.arguments.flags, str(entry["namespaced"]).lower()
        return (
            "/" not in entry["name"]
            and flags.get("api-group", group) == group
            and flags.get("namespaced", scope) == scope
            and all(
                set(self.arguments.comma_values(flag)) <= set(entry.get(flag) or ())
                for flag in ("verbs", "categories")
            )
        )


def row_of(entry: Document) -> list[str]:
    short, verbs, categories = (
        ",".join(entry.get(key) or ()) for key in ("shortNames", "verbs", "categories")
    )
    return [
        entry["name"],
        short,
        entry["apiVersion"],
        str(entry["namespaced"]).lower(),
        entry["kind"],
        verbs,
        categories,
    ]


def group_versions(custom: tuple[type[CustomResource], ...]) -> list[str]:
    """All groups of the API with their versions, except the core group."""
    groups = discovery_document("/apis", custom=custom)["groups"]
    return [version["groupVersion"] for group in groups for version in group["versions"]]
