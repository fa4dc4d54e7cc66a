"""The journal of changes: what happened, when, and which earlier changes caused it.

A Change is the only thing that leaves a cluster. Changes are numbered from 1. `because` holds the numbers of
the changes that caused this one, the most important first, four at most. The digest is chained over all
changes, so 16 bytes identify the whole history. Unlike a hash object, it can be pickled at any time.

Routine changes (renewals, probes, quick answers) are dropped early, unless they led to a decision. Decisions
are kept longer. Dropped changes can be reproduced by replaying the tape.
"""

from bisect import bisect_right
from collections import deque
from collections.abc import Iterator
from dataclasses import dataclass
from hashlib import blake2b
from itertools import zip_longest
from typing import TYPE_CHECKING, Any, ClassVar, Generic, NamedTuple, TypeGuard, TypeVar

import orjson

from .clock import Instant

Causes = tuple[int, ...]  # numbers of the changes that led to a change, the most important first

BECAUSE_MAX = 4
ROUTINE_COUNT_MAX = 2_000  # about eight minutes of a quiet cluster: longer than etcd keeps its revisions
DECISIONS_KEPT = 20_000
# Characters of the changes as serialized for the digest. In memory they take about half of that, because
# documents share most of their content. The limit covers about three hours of a cluster in which something
# fails every few minutes. A limit on the count alone would not bound memory: one object may have 1.5 MB.
ROUTINE_SIZE_MAX = 4 * 1024 * 1024
CITED_SIZE_MAX = 2 * 1024 * 1024
DECISIONS_SIZE_MAX = 8 * 1024 * 1024


class Fact:
    """The content of a change. Subclasses are frozen dataclasses with slots, plain fields and a past-tense
    name.

    A field whose name begins with an underscore holds as data what another field says in words. It is left
    out of the digest, because orjson skips such fields.
    """

    __slots__ = ()
    __match_args__: ClassVar[tuple[str, ...]]  # the names of the fields, set by `dataclass`

    @property
    def routine(self) -> bool:
        """Whether the journal drops the change early. Most subclasses replace this by a constant."""
        return False

    def describe(self) -> str:
        """The fact as one sentence for people."""
        raise NotImplementedError(f"{type(self).__name__} does not say anything")

    def __reduce__(self: Any) -> tuple[object, ...]:
        """Pickle the arguments of the constructor. This loads twice as fast as the default for frozen
        dataclasses. A checkpoint can contain thousands of facts."""
        return type(self), tuple([getattr(self, name) for name in self.__match_args__])


class Notice:
    """Like a fact, but only for the log of a component: it has no number, and causes nothing."""

    __slots__ = ()


F = TypeVar("F", bound=Fact)
if TYPE_CHECKING:  # the TypeVar of Python 3.11 has no default
    import typing_extensions

    Fact_co = typing_extensions.TypeVar("Fact_co", bound=Fact, covariant=True, default=Fact)
else:
    Fact_co = TypeVar("Fact_co", bound=Fact, covariant=True)


class Change(NamedTuple, Generic[Fact_co]):
    """One recorded event with its causes. `Change[MachineWentDown]` is one with a fact of that class."""

    number: int
    at: Instant
    because: Causes
    fact: Fact_co
    size: int = 0  # characters of its serialized form

    def row(self) -> dict[str, Any]:
        """The change as plain data: number, at_us, because, fact (the class name) and the fact's fields."""
        names = [name for name in self.fact.__match_args__ if not name.startswith("_")]
        return {
            "number": self.number,
            "at_us": self.at,
            "because": list(self.because),
            "fact": type(self.fact).__name__,
            **{name: getattr(self.fact, name) for name in names},
        }


def has_fact(change: Change, *kinds: type[F]) -> TypeGuard[Change[F]]:
    """Whether the fact of a change is an instance of one of these classes. Unlike `isinstance`, it narrows
    the type of the change itself."""
    return isinstance(change.fact, kinds)


def merge(*causes: Causes) -> Causes:
    """Merge several tuples of causes: the first of each, then the second of each, without duplicates, four at
    most."""
    merged: list[int] = []
    for numbers in zip_longest(*causes):
        for number in numbers:
            if number is not None and number not in merged:
                merged.append(number)
    return tuple(merged[:BECAUSE_MAX])


@dataclass(slots=True)
class Journal:
    """The number and digest of all changes so far, and the recent changes themselves."""

    count: int = 0
    digest: bytes = bytes(16)

    def __post_init__(self) -> None:
        self.forget()

    kept: dict[int, Change] = None  # type: ignore[assignment]
    routine: deque[int] = None  # type: ignore[assignment]
    decisions: deque[int] = None  # type: ignore[assignment]
    cited: dict[int, Change] = None  # type: ignore[assignment]  # routine changes that led to decisions
    fresh: list[Change] = None  # type: ignore[assignment]
    routine_size: int = 0
    cited_size: int = 0
    decisions_size: int = 0

    def forget(self) -> None:
        """Drop the changes. The count and the digest stay."""
        self.kept, self.routine, self.decisions, self.cited, self.fresh = {}, deque(), deque(), {}, []
        self.routine_size = self.decisions_size = self.cited_size = 0

    def append(self, at: Instant, because: Causes, fact: Fact) -> int:
        """Record a fact with its causes, extend the digest, and return the number of the new change."""
        self.count = number = self.count + 1
        because = because[:BECAUSE_MAX]
        serialized = orjson.dumps(
            (number, at, because, type(fact).__name__, fact),
            default=tuple,
            option=orjson.OPT_NON_STR_KEYS,
        )
        self.digest = blake2b(self.digest + serialized, digest_size=16).digest()
        change = Change(number, at, because, fact, len(serialized))
        self.fresh.append(change)
        self.keep(change)
        return number

    def keep(self, change: Change) -> None:
        """Keep a change, and drop the oldest of the same kind (routine or decision) when there are too many
        or they are too large."""
        kept = self.kept
        kept[change.number] = change
        if change.fact.routine:
            self.routine.append(change.number)
            self.routine_size += change.size
            while len(self.routine) > ROUTINE_COUNT_MAX or self.routine_size > ROUTINE_SIZE_MAX:
                number = self.routine.popleft()
                self.routine_size -= (self.cited.get(number) or kept.pop(number)).size
        else:
            self.cite(change.because)
            self.decisions.append(change.number)
            self.decisions_size += change.size
            while len(self.decisions) > DECISIONS_KEPT or self.decisions_size > DECISIONS_SIZE_MAX:
                self.decisions_size -= kept.pop(self.decisions.popleft()).size

    def cite(self, causes: Causes) -> None:
        """Keep the routine changes that led to a decision. Drop the oldest beyond CITED_SIZE_MAX."""
        kept, cited, to_visit = self.kept, self.cited, list(causes)
        newly_cited: dict[int, Change] = {}
        while to_visit:
            change = kept.get(number := to_visit.pop())
            if (
                change is not None
                and change.fact.routine
                and number not in cited
                and number not in newly_cited
            ):
                newly_cited[number] = change
                to_visit += change.because
        for number in sorted(newly_cited):  # so that the direct causes are dropped last
            cited[number] = newly_cited[number]
            self.cited_size += newly_cited[number].size
        while self.cited_size > CITED_SIZE_MAX:
            number = next(iter(cited))
            self.cited_size -= cited.pop(number).size
            if not self.routine or number < self.routine[0]:
                del kept[number]

    def take_fresh(self) -> list[Change]:
        """Return the changes since the last call, oldest first."""
        fresh, self.fresh = self.fresh, []
        return fresh

    def recent(self, last: int | None = None) -> tuple[Change, ...]:
        """The changes that are still kept, oldest first, up to the number `last` if it is given."""
        changes = tuple(self.kept.values())
        if last is None:
            return changes
        return changes[: bisect_right(changes, last, key=lambda change: change.number)]

    def backwards(self) -> Iterator[Change]:
        """The changes that are still kept, newest first."""
        return reversed(self.kept.values())

    def recall(self, changes: tuple[Change, ...]) -> None:
        """Keep `changes`, which belong to this history, as if they had just been recorded."""
        for change in changes:
            self.keep(change)

    def find(self, number: int) -> Change | None:
        """The change of that number, or None when it does not exist or is no longer kept."""
        return self.kept.get(number)

    def __getstate__(self) -> tuple[int, bytes]:
        return self.count, self.digest

    def __setstate__(self, state: tuple[int, bytes]) -> None:
        self.count, self.digest = state
        self.forget()
