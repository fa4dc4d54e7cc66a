"""`kubectl diff -f FILE`: shows what `kubectl apply` would change.

Source: `k8s.io/kubectl/pkg/cmd/diff/diff.go`.
"""

from collections.abc import Iterator
from difflib import Match, SequenceMatcher

from ...api.document import Document, get, replaced, without
from ...api.resource import Resource
from ...api.times import micro_timestamp
from ...client.client import Reply
from ...kernel.cost import charge
from ..output import MANAGED_FIELDS
from ..parser import UsageError
from ..printers import yaml_text
from ..verb import Reference
from .apply import APPLY_FLAGS, Apply

ERROR_EXIT_CODE = 2  # the exit code after an error; that of a difference is 1
PAIRS_PER_UNIT = 4  # of equal lines, which difflib compares


class Diff(Apply):
    """Shows the difference between objects and their manifests."""

    usage = "kubectl diff -f FILE|-k FOLDER [--server-side]"
    flags = (*APPLY_FLAGS, "show-managed-fields")
    exit_code = ERROR_EXIT_CODE

    def prepare(self) -> None:
        self.arguments.flags["dry-run"] = "server"
        super().prepare()

    def check(self) -> None:
        self.found_pairs: dict[str, tuple[Document | None, Document]] = {}  # name of the file → live, merged
        try:
            super().check()
        except UsageError as error:
            raise UsageError(error.text, ERROR_EXIT_CODE) from error

    def send(self, target: Reference) -> None:
        if target.name and self.arguments.has("server-side"):
            self.fetch(target, self.on_live_reply)
        else:
            super().send(target)

    def on_live_reply(self, reply: Reply, target: Reference) -> None:
        self.send_manifest(target, reply.body if reply.ok else None)
        self.request_done()

    def desired_object(self, target: Reference) -> Document:
        """Return the manifest without its copy in an annotation, which would differ, too."""
        manifest = without(target.manifest or {}, "metadata.resourceVersion")
        return replaced(manifest, "metadata.annotations", get(manifest, "metadata.annotations", {}))

    def check_live(self, target: Reference, live: Document) -> None:
        """Do not warn: nothing is patched."""

    def report_applied(
        self, target: Reference, operation: str, live: Document | None, result: Document
    ) -> None:
        """Keep the object as it is and as it would be."""
        self.found_pairs[file_name(target.kind, result)] = (live, result)

    def end(self) -> None:
        """Print the differences. After an error, print nothing else."""
        pairs, self.found_pairs = sorted(self.found_pairs.items()), {}
        if pairs and not self.has_failed:
            self.print_all(self.compare, pairs)  # then the command ends again
            return
        if self.printed and not self.has_failed:
            self.has_failed, self.exit_code = True, 1
        super().end()

    def compare(self, named_pair: tuple[str, tuple[Document | None, Document]]) -> None:
        """Print the difference of one object."""
        name, pair = named_pair
        live, merged = mask_secret_values(*pair)
        if not self.format.shows_managed_fields:
            live, merged = live and without(live, MANAGED_FIELDS), without(merged, MANAGED_FIELDS)
        before, after = (
            [] if document is None else yaml_text(document).splitlines() for document in (live, merged)
        )
        if before == after:
            return
        hunks = list(diff_hunks(before, after))
        old, new = (f"/tmp/{folder}-{self.because[0]}/{name}" for folder in ("LIVE", "MERGED"))
        self.output(f"diff -u -N {old} {new}")
        stamp = micro_timestamp(self.terminal.world.now).replace("T", " ").replace("Z", "000 +0000")
        for line in (f"--- {old}\t{stamp}", f"+++ {new}\t{stamp}", *hunks):
            self.output(line)


class MeteredMatcher(SequenceMatcher[str]):
    """Charges for each search. Together they can take cubic time."""

    a: list[str]
    b2j: dict[str, list[int]]  # line of the second text → its places

    def find_longest_match(
        self, alo: int = 0, ahi: int | None = None, blo: int = 0, bhi: int | None = None
    ) -> Match:
        lines = self.a[alo:ahi]
        charge(5 + len(lines) + sum(len(self.b2j.get(line, ())) for line in lines) // PAIRS_PER_UNIT)
        return super().find_longest_match(alo, ahi, blo, bhi)


def diff_hunks(before: list[str], after: list[str]) -> Iterator[str]:
    """Yield the lines of a unified diff after its header, as `difflib.unified_diff` does."""
    charge(len(before) + len(after))
    for group in MeteredMatcher(None, before, after).get_grouped_opcodes():
        yield f"@@ -{range_text(group[0][1], group[-1][2])} +{range_text(group[0][3], group[-1][4])} @@"
        for tag, old_start, old_end, new_start, new_end in group:
            yield from (f"{' ' if tag == 'equal' else '-'}{line}" for line in before[old_start:old_end])
            if tag != "equal":
                yield from (f"+{line}" for line in after[new_start:new_end])


def range_text(start: int, end: int) -> str:
    """Return the first line and the number of lines of a hunk."""
    return str(end) if end - start == 1 else f"{start + (end > start)},{end - start}"


def file_name(kind: type[Resource], document: Document) -> str:
    """Return the name of the file that kubectl compares: apps.v1.Deployment.shop.web."""
    metadata = document["metadata"]
    version = kind.api_version.replace("/", ".")
    return f"{version}.{kind.kind}.{metadata.get('namespace', '')}.{metadata['name']}"


def mask_secret_values(live: Document | None, merged: Document) -> tuple[Document | None, Document]:
    """Hide the values of a Secret, but show which of them differ."""
    if merged.get("kind") != "Secret":
        return live, merged
    old, new = (dict((document or {}).get("data") or {}) for document in (live, merged))
    for key in {**old, **new}:
        differs = key in old and key in new and old[key] != new[key]
        if key in old:
            old[key] = "*** (before)" if differs else "***"
        if key in new:
            new[key] = "*** (after)" if differs else "***"
    return live and {**live, "data": old}, {**merged, "data": new}
