"""`kubectl taint nodes`: adds and removes taints of nodes.

Source: `k8s.io/kubectl/pkg/cmd/taint/taint.go`, `utils.go`.
"""

from ...api.document import Document
from ...api.pod_spec import EFFECTS
from ...api.resource import Resource
from ...api.resources import Node
from ...api.validation import qualified_name_problems
from ..parser import UsageError
from ..verb import WRITE_FLAGS, Verb

TAINTS_MAX = 20


class Taint(Verb):
    """Changes taints."""

    usage = "kubectl taint nodes NAME KEY=VALUE:EFFECT… KEY:EFFECT-… [--overwrite]"
    mentions_dry_run = False
    flags = ("overwrite", "all", "selector", "validate", *WRITE_FLAGS)

    def check(self) -> None:
        words = self.arguments.words
        specs = [word for word in words[1:] if ":" in word or "=" in word or word.endswith("-")]
        if len(specs) > TAINTS_MAX:
            raise UsageError(f"error: a command changes at most {TAINTS_MAX} taints")
        self.set_targets([word for word in words if word not in specs])
        for kind, *_ in self.wanted:
            if kind is not Node:
                raise UsageError(f"error: invalid resource type {kind.plural}, only node(s) is supported")
        if not specs:
            raise UsageError("error: at least one taint update is required")
        try:
            self.added = [taint_from(spec) for spec in specs if not spec.endswith("-")]
        except UsageError as error:
            raise UsageError(f"{error.text}\nSee 'kubectl taint -h' for help and examples") from error
        self.removed = [removal_from(spec) for spec in specs if spec.endswith("-")]

    def begin(self) -> None:
        self.visit_all()

    def process(self, document: Document, kind: type[Resource], name: str) -> None:
        taints = list(Node.taints.of(document))
        for key, effect in self.removed:
            kept = [taint for taint in taints if taint["key"] != key or effect not in ("", taint["effect"])]
            if len(kept) == len(taints):
                self.print_error(f'error: taint "{key}{":" + effect if effect else ""}" not found')
                return
            taints = kept
        added = frozenset(map(identity_of, self.added))
        same = [taint for taint in taints if identity_of(taint) in added]
        if same and not self.arguments.has("overwrite"):
            keys = ",".join(taint["key"] for taint in same)
            self.print_error(
                f"error: node {name} already has {keys} taint(s) with same effect(s) and --overwrite is false"
            )
            return
        taints = [taint for taint in taints if identity_of(taint) not in added] + self.added
        is_modified = self.arguments.has("overwrite") or (self.added and self.removed)
        operation = "modified" if is_modified else "tainted" if self.added else "untainted"
        version = document["metadata"]["resourceVersion"]
        self.change(
            kind,
            document,
            {"metadata": {"resourceVersion": version}, "spec": {"taints": taints or None}},
            operation,
            patch_type="merge",
        )


def identity_of(taint: Document) -> tuple[str, str]:
    """Return the key and the effect of a taint. A node can have such a pair only once."""
    return taint["key"], taint["effect"]


def taint_from(spec: str) -> Document:
    """Parse KEY=VALUE:EFFECT or KEY:EFFECT. Raises UsageError."""
    pair, colon, effect = spec.partition(":")
    key, equals, value = pair.partition("=")
    problem = next(iter(qualified_name_problems(key if colon else pair, "")), None)
    if problem is not None:
        raise UsageError(f"error: invalid taint spec: {spec}, {problem.detail}")
    if effect not in EFFECTS:
        raise UsageError(f"error: invalid taint effect: {effect}, unsupported taint effect")
    return {"key": key, **({"value": value} if equals else {}), "effect": effect}


def removal_from(spec: str) -> tuple[str, str]:
    """Parse KEY- or KEY:EFFECT- into key and effect ("" for any)."""
    key, _, effect = spec[:-1].partition(":")
    return key.partition("=")[0], effect
