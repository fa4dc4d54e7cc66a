"""The shapes of what `explain` returns: causes, records, messages between programs, and help for manifests.

They are plain data, because a page gets them as JSON. Instants are microseconds.
"""

from typing import Literal, TypedDict

# Causes


class EvidenceTable(TypedDict):
    """A table that supports an answer, such as the scores of the scheduler."""

    kind: str
    title: str
    head: list[str]
    rows: list[list[str]]
    notes: list[str]
    mark: int | None  # the index of the deciding row


class ChangeSummary(TypedDict):
    """A change in one line."""

    number: int
    at: int
    message: str
    detail: str
    glyph: str  # the symbol before the line: you, asked, object, gone, clock or machine
    component: str  # the one that acted, such as "kubelet", or ""
    fact: str  # the name of its class


class ChangePosition(TypedDict):
    number: int
    at: int


class ChainLink(ChangeSummary):
    """One change in a chain of causes."""

    decided: ChangePosition | None  # the decision that it carries out
    beside: list[ChangeSummary]  # its other causes
    evidence: list[EvidenceTable]


class RunningTimer(TypedDict):
    """A timer that must end before something happens."""

    owner: str  # the address of its process
    timer: str
    about: str
    since: int
    due: int
    then: str  # what happens at its end
    number: int  # of the change that started it, or 0
    yours: bool  # whether it follows from a command of the learner
    routine: bool


class AbsentProcess(TypedDict):
    """A process that is needed, but missing or unreachable."""

    process: str
    so: str  # what is wrong with it
    believed: str  # what the cluster believes about it
    since: int | None
    number: int  # of the change that stopped it, or 0


class Subject(TypedDict):
    """What a thing is, and what it is doing now. All texts are empty for a change or a request."""

    name: str
    term: str  # its kind, as a glossary would name it
    state: str  # one or two sentences; empty if it only holds data, or if its state is hidden


class Explanation(TypedDict):
    """Why something is in its present state."""

    kind: Literal["because"]
    of: str  # what was asked
    subject: Subject
    delay: str  # why nothing has happened to it yet; empty if it waits for nothing
    title: str  # the question in words
    message: str  # the answer in a sentence
    tables: list[EvidenceTable]
    waits: list[RunningTimer]  # what has to happen first
    absent: list[AbsentProcess]
    links: list[ChainLink]  # from the effect back to its first cause
    deciding: list[int]  # the indexes of the links to show first, five at most
    missing: str | None  # a sentence if there is no chain, or if it breaks off
    kept_from: int | None  # the instant from which changes are kept; null if all are
    command: int  # the number of the command at the end of the chain, or 0


class RecordedExplanation(Explanation):
    """An explanation from the changes that are still recorded."""

    forgotten: int  # the number of the change at which the record ends, or 0; a caller may replay from there


class ConsequenceNode(ChangeSummary):
    """A change with what it has caused."""

    children: list["ConsequenceNode"]
    groups: list[tuple[str, int, int, int]]  # similar leaves: kind, count, first instant, last instant
    more: int  # how many consequences are not shown


class Consequences(TypedDict):
    """Everything that a change has caused so far."""

    kind: Literal["caused"]
    of: str  # what was asked
    title: str  # the question in words
    message: str  # the answer in a sentence
    total: int  # how many changes it has caused
    counts: list[tuple[str, int]]  # by kind, the most frequent first
    tree: ConsequenceNode | None
    missing: str | None  # a sentence if there is no such change


# Records. Lists have their newest entry first, and `more` says whether there are older ones.


class AbsentView(TypedDict):
    """A record or a view that cannot be shown."""

    title: str
    absent: str  # the reason


class DocumentRecord(TypedDict):
    """A stored object."""

    title: str
    note: str
    text: str  # YAML
    revision: int  # of the last write


class RevisionEntry(TypedDict):
    revision: int
    verb: str
    by: str
    at: int | None  # null if the change is no longer kept, like `change`
    change: int | None
    kept: bool  # whether etcd still has it
    whole: bool  # whether all fields are listed, because the revision before it is unknown
    fields: list[tuple[str, str | None, str | None]]  # path, old value, new value
    more: int  # how many changed fields are not listed


class RevisionsRecord(TypedDict):
    """The revisions of one object."""

    title: str
    note: str
    revisions: list[RevisionEntry]
    count: int
    more: bool
    compacted: int  # the revision up to which etcd has forgotten its history


Record = AbsentView | DocumentRecord | RevisionsRecord

# Messages between programs

SequenceMessage = TypedDict(
    "SequenceMessage",
    {
        "id": str,  # the same in every replay
        "sent": int,
        "arrives": int,
        "from": str,
        "to": str,
        "kind": str,  # raft, request, response, watch, probe or traffic
        "outcome": str,  # way, done, refused or lost
        "message": str,
        "because": int,  # the number of the change that caused it, or 0
    },
)


class SequenceMark(TypedDict):
    """An event of a program or of its machine."""

    at: int
    on: str  # the address of its lifeline
    message: str
    change: int
    you: bool  # whether the learner did it
    kind: str  # act, fault, leads, follows, silence, asks or drops


# A part of a lifeline during which its program led, or its cable was cut. `to` is null while that lasts.
SequenceBand = TypedDict(
    "SequenceBand", {"on": str, "from": int, "to": int | None, "kind": Literal["leads", "cut"], "term": int}
)


class Lifeline(TypedDict):
    address: str
    name: str  # of the machine
    program: str
    here: bool  # whether the view is about this program


class SequenceView(TypedDict):
    """A sequence diagram."""

    title: str
    facts: list[tuple[str, str, str]]  # name, value, note
    choices: list[str]  # every program that can be a lifeline
    kinds: dict[str, int]  # how many messages there are of each kind
    lifelines: list[Lifeline]
    rows: list[SequenceMessage | SequenceMark]  # in the order of time
    bands: list[SequenceBand]
    since: int


# Manifests


class ManifestField(TypedDict):
    """A field or a value that can be written."""

    name: str
    type: str
    help: str
    needed: bool


class ManifestSuggestions(TypedDict):
    """What can come next in an unfinished manifest."""

    place: str  # its path, such as `spec.template`
    fields: list[ManifestField]
    is_value: bool  # whether `fields` are the values of a field
    about: ManifestField | None  # that field


class ManifestProblem(TypedDict):
    start: int  # the number of lines above its document
    message: str
