"""`kubectl version`, `cluster-info`, `api-resources` and `api-versions`: what the API server is and serves.

Source: `k8s.io/kubectl/pkg/cmd/version/version.go`, `clusterinfo/clusterinfo.go`,
`apiresources/apiresources.go`.
"""

from ...api.custom_kinds import CustomResource
from ...api.resources import Namespace
from ...apiserver.discovery import VERSION, discovered
from ...client.client import Reply
from ..parser import DISCOVERED, UsageError
from ..printers import aligned
from ..verb import REQUEST_TIMEOUT, SERVER, Verb

KUSTOMIZE = "v5.8.1"
HEADER = ["NAME", "SHORTNAMES", "APIVERSION", "NAMESPACED", "KIND"]


class ClusterInfo(Verb):
    """Prints where the control plane is."""

    usage = "kubectl cluster-info"

    def check(self) -> None:
        if self.arguments.words:
            raise UsageError(
                f"error: there is no kubectl {self.arguments.verb} {self.arguments.words[0]} here"
            )
        self.custom = DISCOVERED.get()

    def begin(self) -> None:
        """Send a request to see whether the API server can be reached."""
        self.pending = 1
        self.client.get(
            Namespace.plural,
            "default",
            then=self.answered,
            because=self.because,
            timeout=REQUEST_TIMEOUT,
        )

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
            f"Kubernetes control plane is running at https://{SERVER}\n\n"
            "To further debug and diagnose cluster problems, use 'kubectl cluster-info dump'."
        )


class Version(ClusterInfo):
    """Prints the versions of kubectl and of the API server."""

    usage = "kubectl version"
    flags = ("client", "output")

    def text(self) -> str:
        version = VERSION["gitVersion"]
        return f"Client Version: {version}\nKustomize Version: {KUSTOMIZE}\nServer Version: {version}"


class ApiVersions(ClusterInfo):
    """Prints the groups and versions of the API."""

    usage = "kubectl api-versions"

    def text(self) -> str:
        return "\n".join(sorted(["v1", *group_versions(self.custom)]))


class ApiResources(ClusterInfo):
    """Prints the kinds of the API."""

    usage = "kubectl api-resources [--api-group=GROUP] [--namespaced=true|false] [-o name]"
    flags = ("api-group", "namespaced", "output", "no-headers")

    def text(self) -> str:
        flags = self.arguments.flags
        found: dict[tuple[str, str], list[str]] = {}  # the preferred version of a group comes first
        for version in ["v1", *group_versions(self.custom)]:
            group = version.rpartition("/")[0]
            if flags.get("api-group", group) != group:
                continue
            path = f"/apis/{version}" if group else "/api/v1"
            for entry in discovered(path, custom=self.custom)["resources"]:
                is_wanted = flags.get("namespaced", str(entry["namespaced"]).lower())
                if "/" in entry["name"] or is_wanted != str(entry["namespaced"]).lower():
                    continue
                short = ",".join(entry.get("shortNames") or ())
                row = [entry["name"], short, version, str(entry["namespaced"]).lower(), entry["kind"]]
                found.setdefault((group, entry["name"]), row)
        rows = [found[key] for key in sorted(found)]
        if flags.get("output") == "name":
            return "\n".join(".".join(filter(None, (row[0], row[2].rpartition("/")[0]))) for row in rows)
        return aligned(rows if self.arguments.has("no-headers") else [HEADER, *rows])


def group_versions(custom: tuple[type[CustomResource], ...]) -> list[str]:
    """All groups of the API with their versions, except the core group."""
    groups = discovered("/apis", custom=custom)["groups"]
    return [each["groupVersion"] for group in groups for each in group["versions"]]
