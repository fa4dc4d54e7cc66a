"""Decides what may leave the server about a cluster whose spec has `hidden`.

Until its task is done, only what somebody in the cluster can know may leave (explain/knowledge.py). Sockets,
downloads, exports, links, drawings and the console all get their data through a `Disclosure`.
tests/content/test_hidden_causes.py searches every response for the answers.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import Any

from django.utils.translation import gettext as _

from k8sarch.cluster import ByInstructor, ClusterSpec, extract_typed_text
from k8sarch.sandbox.projection.projection import Projection
from k8sarch.sandbox.protocol.requests import RequestError

# Any other key can be the cause, also a number such as `certificates`.
OPEN_KEYS = ("control_planes", "workers", "zones", "seed", "app", "hidden", "warm_up")
Line = tuple[int, str]


class Hidden(RequestError):
    """What was asked for would tell the hidden cause."""


@dataclass(frozen=True, slots=True)
class Disclosure:
    """What may leave the server about one cluster. `hides`: only what somebody in it can know."""

    hides: bool

    def projection(self, projection: Projection) -> Projection:
        """Return the projection whose tables may be shown."""
        return projection.get_visible(self.hides)

    def spec(self, spec: Mapping[str, Any]) -> dict[str, Any]:
        """Return the part of a spec, as plain data, that may be shown."""
        return {key: value for key, value in spec.items() if not self.hides or key in OPEN_KEYS}

    def digest(self, digest: str) -> str:
        """Return the digest of a history, or "". It would confirm a guess that is replayed elsewhere."""
        return "" if self.hides else digest

    def commands(self, lines: Iterable[Line]) -> tuple[Line, ...]:
        """Return the commands of a tape that may be exported: all, or only the learner's own."""
        prefix = f"{ByInstructor.verb} "
        return tuple(line for line in lines if not (self.hides and line[1].startswith(prefix)))

    def shows_output(self, spec: ClusterSpec, typed: str) -> bool:
        """Whether the terminal may show the output of a line that no page waits for. A colleague's lines
        run in the same terminal."""
        return not self.hides or all(
            typed != extract_typed_text(line.partition(" ")[2]) for line in spec.past
        )

    def check_history(self) -> None:
        """Raise Hidden unless the whole history may leave, as a tape or a link to a moment."""
        if self.hides:
            raise Hidden(
                _(
                    "The history of this cluster tells what the lesson hides. You can share it when the task "
                    "is done."
                )
            )


EVERYTHING, KNOWN = Disclosure(hides=False), Disclosure(hides=True)


def disclosure_of(hidden: str, *, is_revealed: bool) -> Disclosure:
    """Return what may leave the server. `hidden` is that of the cluster's spec. `is_revealed`: its task was
    done in this attempt."""
    return KNOWN if hidden and not is_revealed else EVERYTHING
