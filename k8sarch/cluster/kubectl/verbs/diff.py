"""`kubectl diff -f FILE`: shows what `kubectl apply` would change.

Source: `k8s.io/kubectl/pkg/cmd/diff/diff.go`.
"""

from difflib import unified_diff

from ...api.document import Document, thawed, without
from ...api.resource import Resource
from ...api.times import micro_timestamp
from ...client.client import Reply
from ..parser import UsageError
from ..printers import yaml_text
from .apply import Apply

TROUBLE = 2  # the exit code after an error; that of a difference is 1
PAIRS_MAX = 10_000_000  # difflib compares at most a few million in a second
MANAGED = ("metadata", "managedFields")


class Diff(Apply):
    """Shows the difference between objects and their manifests."""

    usage = "kubectl diff -f FILE"
    flags = ("filename",)
    exit_code = TROUBLE

    def check(self) -> None:
        self.arguments.flags["dry-run"] = "server"
        self.found_pairs: dict[str, tuple[Document | None, Document]] = {}  # name of the file → live, merged
        self.pairs = 0  # of lines that were compared
        try:
            super().check()
        except UsageError as error:
            raise UsageError(error.text.replace("kubectl apply", "kubectl diff"), TROUBLE) from error

    def written(self, document: Document) -> Document:
        """Return the manifest as it is: its copy in an annotation would differ, too."""
        return document

    def applied(self, reply: Reply, done: tuple[type[Resource], Document | None]) -> None:
        """Keep the object as it is and as it would be."""
        kind, live = done
        if reply.ok:
            self.found_pairs[file_name(kind, reply.body)] = (live, reply.body)
        else:
            self.print_refusal(reply)
        self.request_done()

    def end(self) -> None:
        """Print the differences. After an error, print nothing else."""
        if not self.has_failed:
            for name, pair in sorted(self.found_pairs.items()):
                self.compare(name, *masked(*pair))
            if self.printed and not self.has_failed:
                self.has_failed, self.exit_code = True, 1
        super().end()

    def compare(self, name: str, live: Document | None, merged: Document) -> None:
        """Print the difference of one object."""
        before, after = (
            [] if each is None else yaml_text(thawed(without(each, MANAGED))).splitlines()
            for each in (live, merged)
        )
        self.pairs += len(before) * len(after)
        if before == after:
            return
        if self.pairs > PAIRS_MAX:
            self.print_error("diff: memory exhausted")
            return
        old, new = (f"/tmp/{folder}-{self.because[0]}/{name}" for folder in ("LIVE", "MERGED"))
        self.output(f"diff -u -N {old} {new}")
        stamp = micro_timestamp(self.kubectl.world.now).replace("T", " ").replace("Z", "000 +0000")
        for line in unified_diff(before, after, old, new, stamp, stamp, lineterm=""):
            self.output(line)


def file_name(kind: type[Resource], document: Document) -> str:
    """Return the name of the file that kubectl compares: apps.v1.Deployment.shop.web."""
    metadata = document["metadata"]
    version = kind.api_version.replace("/", ".")
    return f"{version}.{kind.kind}.{metadata.get('namespace', '')}.{metadata['name']}"


def masked(live: Document | None, merged: Document) -> tuple[Document | None, Document]:
    """Hide the values of a Secret, but show which of them differ."""
    if merged.get("kind") != "Secret":
        return live, merged
    old, new = (dict((each or {}).get("data") or {}) for each in (live, merged))
    for key in {**old, **new}:
        differs = key in old and key in new and old[key] != new[key]
        if key in old:
            old[key] = "*** (before)" if differs else "***"
        if key in new:
            new[key] = "*** (after)" if differs else "***"
    return live and {**live, "data": old}, {**merged, "data": new}
