"""Reads and writes the rows of sandboxes. All functions are synchronous; each writes in one transaction."""

from dataclasses import dataclass
from typing import Any, NamedTuple
from uuid import UUID

import orjson
from django.db import DEFAULT_DB_ALIAS, connections, transaction
from django.db.models import Count, Exists, F, Model, OuterRef, Sum
from django.db.models.functions import Length
from django.utils import timezone
from django.utils.translation import gettext as _

from k8sarch.cluster import ClusterSpec, Tape, parse_spec, release
from k8sarch.database.prepared import Prepared
from k8sarch.sandbox.limits import (
    BRANCHES_PER_ATTEMPT,
    COPIES_PER_PERSON,
    LINE_LENGTH_MAX,
    MANIFESTS_TOTAL_LENGTH_MAX,
    MEMBER_ATTEMPTS_MAX,
    MEMBER_COMMANDS_MAX,
    SANDBOXES_PER_PERSON,
    VISITOR_ATTEMPTS_MAX,
    VISITOR_COMMANDS_MAX,
)
from k8sarch.sandbox.models import BranchRecord, SandboxRecord, StuckStep, TapeLine
from k8sarch.sandbox.policy import get_policy
from k8sarch.sandbox.protocol.messages import Difference
from k8sarch.sandbox.storage import checkpoints
from k8sarch.sandbox.storage.quotas import TooMany as TooMany
from k8sarch.sandbox.storage.quotas import charge_network
from k8sarch.sandbox.timeline.branches import FIRST, Branch
from k8sarch.sandbox.watchdog import Place as StepPlace
from k8sarch.sharding.process import reload_elsewhere

COMMAND_ROW_BYTES = 50  # what a command takes besides its text

RECORD = Prepared(lambda id: SandboxRecord.objects.filter(id=id))
RECORD_BY_OWNER = Prepared(
    lambda owner, kind, lesson: SandboxRecord.objects.filter(owner=owner, kind=kind, lesson=lesson)
)
BRANCHES = Prepared(lambda sandbox, attempt: BranchRecord.objects.filter(sandbox=sandbox, attempt=attempt))
BRANCH = Prepared(
    lambda sandbox, attempt, letter: BranchRecord.objects.filter(
        sandbox=sandbox, attempt=attempt, letter=letter, dropped=False
    )
)
LINES = Prepared(lambda branch: TapeLine.objects.filter(branch=branch).values_list("at", "line"))
COMMAND_COUNT = Prepared(
    lambda owner: (
        SandboxRecord.objects.filter(owner=owner).values("kind").annotate(count=Count("branches__lines"))
    )
)
STUCK = Prepared(lambda sandbox: StuckStep.objects.filter(sandbox=sandbox))


def describe_sandbox_limit() -> str:
    return _("You have {count} sandboxes, the maximum. Delete one to open another.").format(
        count=SANDBOXES_PER_PERSON
    )


def _describe_branch_limit() -> str:
    return _(
        "This sandbox has had {count} branches, the maximum. Nothing was changed; start over to fork again."
    ).format(count=BRANCHES_PER_ATTEMPT)


def _describe_command_limit(count: int) -> str:
    return _(
        "Your clusters have {count} commands, the maximum. Nothing was changed. Start over to continue: this "
        "deletes the earlier attempts of this cluster."
    ).format(count=count)


def _describe_manifest_limit() -> str:
    return _(
        "The long manifests in your clusters can have {count} million characters in total. Nothing was "
        "changed. Start over to continue: this deletes the earlier attempts of this cluster."
    ).format(count=MANIFESTS_TOTAL_LENGTH_MAX // 1_000_000)


@dataclass(frozen=True, slots=True)
class SavedSandbox:
    """A sandbox from the database: its branches by letter, and the branch and instant that it shows."""

    attempt: int
    branches: dict[str, Branch]
    letter: str
    position: int
    speed: float
    paused: bool
    undone: str
    is_revealed: bool
    differs: Difference | None
    checkpoint: checkpoints.RestoredCheckpoint | None

    @property
    def tape(self) -> Tape:
        """The tape of the branch that is shown."""
        return self.branches[self.letter].tape


class History(NamedTuple):
    """The row of a branch, and its commands from the start of the cluster, each with its instant."""

    row: BranchRecord
    lines: tuple[tuple[int, str], ...]


# Loading


def load(sandbox_id: UUID) -> SavedSandbox | None:
    """Load a sandbox with its checkpoint; None if it does not exist."""
    record = RECORD.first(id=sandbox_id)
    if record is None:
        return None
    spec = parse_spec(record.spec)
    branches = {
        row.letter: _build_branch(row, Tape(spec, lines, record.release))
        for row, lines in _load_histories(record, record.attempt)
        if not row.dropped
    }
    if record.branch not in branches:  # it was dropped before the switch to another one was saved
        record.branch = next(iter(branches))
        record.position = branches[record.branch].end
    tape, position = branches[record.branch].tape, record.position
    # Positions and commands are saved in different threads. An older position may have been written last.
    if tape.lines and position == branches[record.branch].end < tape.lines[-1][0]:
        position = tape.lines[-1][0]
    return SavedSandbox(
        attempt=record.attempt,
        branches=branches,
        letter=record.branch,
        position=position,
        speed=record.speed,
        paused=record.paused,
        undone=record.undone,
        is_revealed=record.is_revealed,
        differs=record.differs,
        checkpoint=checkpoints.load(sandbox_id, tape, position),
    )


def _build_branch(row: BranchRecord, tape: Tape) -> Branch:
    is_same_release = tape.release == release()
    return Branch(
        letter=row.letter,
        tape=tape,
        parent=row.parent.letter if row.parent is not None and not row.parent.dropped else None,
        forked_at=row.forked_at,
        own_from=row.shared,
        end=row.end,
        bands=row.bands,
        digest=row.digest if is_same_release else "",
        digests=bytes(row.digests),
    )


def adopt_release(sandbox_id: UUID, branches: list[Branch], differs: Difference | None) -> None:
    """Save that this release has computed the sandbox, with the digests that still hold."""
    with transaction.atomic():
        SandboxRecord.objects.filter(id=sandbox_id).update(release=release(), differs=differs)
        rows = BranchRecord.objects.filter(sandbox=sandbox_id, attempt=F("sandbox__attempt"), dropped=False)
        for branch in branches:
            rows.filter(letter=branch.letter).update(digest="", digests=branch.digests)


def _load_histories(record: SandboxRecord, attempt: int) -> list[History]:
    """Return the branches of an attempt, the oldest first and including dropped ones."""
    by_id: dict[int, History] = {}
    for row in BRANCHES.objects(sandbox=record.id, attempt=attempt):
        inherited_lines: tuple[tuple[int, str], ...] = ()
        if row.parent_id:
            parent = by_id[row.parent_id]
            row.parent = parent.row  # saves a query
            inherited_lines = parent.lines[: row.shared]
        by_id[row.id] = History(row, (*inherited_lines, *LINES.rows(branch=row.id)))
    return list(by_id.values())


def load_tape(sandbox_id: UUID, attempt: int, letter: str) -> Tape | None:
    """Return the tape of a branch, or None if there is no such branch. This also finds dropped branches: the
    last one with that letter. Raises SpecError if this release cannot build its machines."""
    record = SandboxRecord.objects.filter(id=sandbox_id).first()
    if record is None:
        return None
    histories = [history for history in _load_histories(record, attempt) if history.row.letter == letter]
    if not histories:
        return None
    _row, lines = next((history for history in histories if not history.row.dropped), histories[-1])
    return Tape(parse_spec(record.spec), lines, record.release)


def load_shown_tape(sandbox_id: UUID) -> Tape | None:
    """Return the whole tape of the branch that is shown, with its end. Raises SpecError."""
    record = RECORD.first(id=sandbox_id)
    if record is None:
        return None
    histories = [history for history in _load_histories(record, record.attempt) if not history.row.dropped]
    shown = next((history for history in histories if history.row.letter == record.branch), histories[0])
    return _build_whole_tape(record, shown)


def load_tape_of_branch(record: SandboxRecord, branch_id: int) -> Tape | None:
    """Like `load_shown_tape`, for any branch that is still kept. Unlike a letter, an ID is never reused."""
    branch = record.branches.filter(id=branch_id).first()
    histories = _load_histories(record, branch.attempt) if branch else []
    return next((_build_whole_tape(record, history) for history in histories if history.row == branch), None)


def _build_whole_tape(record: SandboxRecord, history: History) -> Tape:
    row, lines = history
    last_command_at = lines[-1][0] if lines else 0
    spec = parse_spec(record.spec)
    return Tape(spec, lines, record.release, end=max(spec.arrival, row.end, last_command_at))


# Creating


def create(*, owner: str, kind: str, name: str, spec: ClusterSpec, lesson: str = "") -> SandboxRecord:
    """Create a sandbox. Raises TooMany."""
    with transaction.atomic():
        if kind == SandboxRecord.OWN and not has_room(owner):
            raise TooMany(describe_sandbox_limit())
        charge_network(owner, "bytes", len(orjson.dumps(spec.plain())))
        record = SandboxRecord.objects.create(
            owner=owner, kind=kind, lesson=lesson, name=name, spec=spec.plain(), release=release()
        )
        BranchRecord.objects.create(sandbox=record, attempt=record.attempt, letter=record.branch)
        return record


def create_from_tape(
    *,
    owner: str,
    name: str,
    tape: Tape,
    position: int,
    kind: str = SandboxRecord.OWN,
    lesson: str = "",
    end: int = 0,
    is_revealed: bool = False,
) -> SandboxRecord:
    """Create a sandbox from a tape that was already replayed up to `end` (or up to `position`, if that is
    later). It shows the instant `position`. Unless `kind` is one of MANY, the person must have
    no such sandbox yet. Raises TooMany."""
    with transaction.atomic():
        record = create(owner=owner, kind=kind, lesson=lesson, name=name, spec=tape.spec)
        charge_network(owner, "bytes", sum(_count_bytes(line) for _at, line in tape.lines))
        _save_fields(record, position=position, paused=True, is_revealed=is_revealed)
        branch = load_branch(record, record.branch)
        _save_fields(branch, end=max(position, end))
        TapeLine.objects.bulk_create(
            TapeLine(branch=branch, index=index, at=at, line=line)
            for index, (at, line) in enumerate(tape.lines)
        )
        return record


def make_room_for_copy(owner: str, kind: str, *, kept: UUID | None = None) -> list[UUID]:
    """Delete the copies that were used longest ago until one more fits, and return their IDs. The sandbox
    `kept` neither counts nor is deleted."""
    copies = SandboxRecord.objects.filter(owner=owner, kind=kind).order_by("-used_at")
    others = [sandbox_id for sandbox_id in copies.values_list("id", flat=True) if sandbox_id != kept]
    deleted = others[COPIES_PER_PERSON - 1 :]
    for sandbox_id in deleted:
        delete(sandbox_id)
    return deleted


def _count_bytes(line: str) -> int:
    return COMMAND_ROW_BYTES + len(line.encode(errors="replace"))


def has_room(owner: str | None) -> bool:
    """Whether this person may open one more sandbox."""
    return (
        SandboxRecord.objects.filter(owner=owner or "-", kind=SandboxRecord.OWN).count()
        < SANDBOXES_PER_PERSON
    )


def get_or_create(*, owner: str, kind: str, name: str, spec: ClusterSpec, lesson: str = "") -> SandboxRecord:
    """Return this person's sandbox for the home page or a lesson; create it if there is none."""
    if (record := RECORD_BY_OWNER.first(owner=owner, kind=kind, lesson=lesson)) is not None:
        return record
    with transaction.atomic():
        record, is_new = SandboxRecord.objects.get_or_create(
            owner=owner,
            kind=kind,
            lesson=lesson,
            defaults={"name": name, "spec": spec.plain(), "release": release()},
        )
        if is_new:
            BranchRecord.objects.create(sandbox=record, attempt=record.attempt, letter=record.branch)
    return record


def load_branch(record: SandboxRecord, letter: str) -> BranchRecord:
    """Return the branch with that letter in the current attempt. Raises DoesNotExist."""
    branch = BRANCH.first(sandbox=record.id, attempt=record.attempt, letter=letter)
    if branch is None:
        raise BranchRecord.DoesNotExist
    return branch


# Commands and branches


def _is_of_visitor(record: SandboxRecord) -> bool:
    """Whether the owner has no account and is in no class."""
    return record.kind != SandboxRecord.HELP and not get_policy().is_member(owner=record.owner)


def _get_command_limit(record: SandboxRecord) -> int:
    """Return how many commands all clusters of the owner may have."""
    return VISITOR_COMMANDS_MAX if _is_of_visitor(record) else MEMBER_COMMANDS_MAX


def _list_kinds_counted_with(record: SandboxRecord) -> list[str]:
    """Copies of runs repeat the commands of their source, so they have limits of their own."""
    return [kind for kind, _label in record.KINDS if (kind == record.RUN) == (record.kind == record.RUN)]


def _has_reached_command_limit(record: SandboxRecord) -> bool:
    """Whether the owner's clusters have as many commands as they may have."""
    kinds = _list_kinds_counted_with(record)
    count = sum(count for kind, count in COMMAND_COUNT.rows(owner=record.owner) if kind in kinds)
    # Most owners have few commands. For them, the limit is not queried.
    return count >= min(VISITOR_COMMANDS_MAX, MEMBER_COMMANDS_MAX) and count >= _get_command_limit(record)


def _count_manifest_characters(record: SandboxRecord) -> int:
    """Count the characters of all long commands in the owner's clusters."""
    lines = TapeLine.objects.filter(
        branch__sandbox__owner=record.owner, branch__sandbox__kind__in=_list_kinds_counted_with(record)
    ).annotate(letters=Length("line"))
    return lines.filter(letters__gt=LINE_LENGTH_MAX).aggregate(all=Sum("letters"))["all"] or 0


def append(sandbox_id: UUID, branch: Branch, at: int, line: str, *, is_new: bool = False) -> None:
    """Save one command at the end of `branch`. `is_new`: the branch starts with this command. When this
    returns, the command is on disk. Call it in a transaction, as `writer.py` does. Raises TooMany."""
    record = RECORD.first(id=sandbox_id)
    if record is None:
        raise SandboxRecord.DoesNotExist
    _check_limits(record, line, opens_branch=is_new)
    with transaction.atomic(savepoint=False):
        if is_new:
            assert branch.parent is not None, "a new branch forks from another"
            BranchRecord.objects.create(
                sandbox=record,
                attempt=record.attempt,
                letter=branch.letter,
                parent=load_branch(record, branch.parent),
                forked_at=branch.forked_at,
                shared=branch.own_from,
            )
        row = load_branch(record, branch.letter)
        TapeLine.objects.create(branch=row, index=len(branch.tape.lines), at=at, line=line)
        branch_values = {"end": max(row.end, at), "digest": "", "id": row.id}
        _update_rows(BranchRecord, ("end", "digest"), ("id",), [branch_values])
        sandbox_values = {
            "position": at,
            "branch": branch.letter,
            "used_at": timezone.now(),
            "id": sandbox_id,
        }
        _update_rows(SandboxRecord, ("position", "branch", "used_at"), ("id",), [sandbox_values])
        if record.undone:  # the clock was stopped only because of that command
            _save_fields(record, undone="", paused=False)
        if record.differs:
            _save_fields(record, differs=None)


def _check_limits(record: SandboxRecord, line: str, *, opens_branch: bool) -> None:
    """Raise TooMany if the sandbox may not have this command."""
    if refusal := get_policy().command_refusal(record):
        raise TooMany(refusal)
    if _has_reached_command_limit(record) and not get_policy().export_refusal(record):  # an exam must go on
        raise TooMany(_describe_command_limit(_get_command_limit(record)))
    if (
        len(line) > LINE_LENGTH_MAX
        and _count_manifest_characters(record) + len(line) > MANIFESTS_TOTAL_LENGTH_MAX
    ):
        raise TooMany(_describe_manifest_limit())
    if opens_branch and record.branches.filter(attempt=record.attempt).count() >= BRANCHES_PER_ATTEMPT:
        raise TooMany(_describe_branch_limit())
    charge_network(
        record.owner, "bytes" if len(line) > LINE_LENGTH_MAX else "typed-bytes", _count_bytes(line)
    )


def undo_command(place: StepPlace) -> bool:
    """Undo the last command at `place`, which this server could not finish, and all later ones. Pause the
    sandbox there. Returns whether there is such a command.

    Nothing is deleted: the branch with the command stays as a dropped one.
    """
    with transaction.atomic():
        record = SandboxRecord.objects.filter(id=place.sandbox_id).first()
        if record is None:
            return False
        for branch, lines in _load_histories(record, record.attempt):
            if branch.letter == place.branch and not branch.dropped and 0 < place.commands <= len(lines):
                break
        else:
            return False
        at, line = lines[place.commands - 1]
        _save_fields(branch, dropped=True)
        BranchRecord.objects.create(
            sandbox=record,
            attempt=record.attempt,
            letter=branch.letter,
            parent=branch,
            forked_at=at,
            shared=place.commands - 1,
            end=at,
        )
        _save_fields(record, branch=branch.letter, position=at, paused=True, undone=line)
    return True


def has_gone_past(place: StepPlace) -> bool:
    """Whether the sandbox was saved beyond `place`, or with a later command."""
    record = SandboxRecord.objects.filter(id=place.sandbox_id).first()
    if record is None:
        return True
    tape = load_tape(record.id, record.attempt, place.branch)
    return tape is None or record.position > place.at or len(tape.lines) > place.commands


def undo_stuck_command(sandbox_id: UUID) -> bool:
    """If the sandbox's previous process hung in a command, undo that command. Returns whether it did. The
    caller must hold the sandbox's lock."""
    stuck = STUCK.first(sandbox=sandbox_id)
    if stuck is None:
        return False
    place = StepPlace(sandbox_id, stuck.branch, stuck.commands, stuck.at)
    has_ended = stuck.sandbox.used_at > stuck.seen_at or has_gone_past(place)  # the step was only slow
    with transaction.atomic():
        stuck.delete()
        return not has_ended and undo_command(place)


def add_branch(sandbox_id: UUID, attempt: int, branch: Branch, *, replaces_parent: bool = False) -> None:
    """Save a new branch that has no commands of its own yet. Its parent is a branch of the same attempt,
    which is dropped if `replaces_parent`. Raises TooMany."""
    with transaction.atomic():
        record = SandboxRecord.objects.get(id=sandbox_id)
        if BranchRecord.objects.filter(sandbox=record, attempt=attempt).count() >= BRANCHES_PER_ATTEMPT:
            raise TooMany(_describe_branch_limit())
        assert branch.parent is not None, "a new branch forks from another"
        parent = BranchRecord.objects.get(
            sandbox=record, attempt=attempt, letter=branch.parent, dropped=False
        )
        if replaces_parent:
            _save_fields(parent, dropped=True)
        BranchRecord.objects.create(
            sandbox=record,
            attempt=attempt,
            letter=branch.letter,
            parent=parent,
            forked_at=branch.forked_at,
            shared=branch.own_from,
            end=branch.end,
            digests=branch.digests,
        )


# Positions and clocks


class BranchEnd(NamedTuple):
    """The end of a branch. `digest` can be empty, and `bands` are None if they are unchanged."""

    at: int
    digest: str = ""
    digests: bytes = b""
    bands: dict[str, Any] | None = None


@dataclass(frozen=True, slots=True)
class SandboxPosition:
    """The position of a sandbox, its clock, and the ends of its branches by letter."""

    attempt: int
    letter: str
    position: int
    speed: float
    is_paused: bool
    ends: dict[str, BranchEnd]
    is_revealed: bool = False


def save_positions(places: dict[UUID, SandboxPosition], *, are_used: bool = True) -> None:
    """Save the positions and clocks of sandboxes. With `are_used`, also mark them as used now. This runs
    often, so it uses two prepared statements. Rows of sandboxes that were deleted or restarted meanwhile
    do not match."""
    now = timezone.now()
    branch_rows = [
        {
            "end": end.at,
            "digest": end.digest,
            "digests": end.digests,
            "sandbox": sandbox_id,
            "attempt": place.attempt,
            "letter": letter,
            "dropped": False,
        }
        for sandbox_id, place in places.items()
        for letter, end in place.ends.items()
    ]
    sandbox_rows = [
        {
            "position": place.position,
            "speed": place.speed,
            "paused": place.is_paused,
            "branch": place.letter,
            "is_revealed": place.is_revealed,
            "used_at": now,
            "id": sandbox_id,
            "attempt": place.attempt,
        }
        for sandbox_id, place in places.items()
    ]
    fields: tuple[str, ...] = ("position", "speed", "paused", "branch", "is_revealed")
    if are_used:
        fields += ("used_at",)
    with transaction.atomic():
        _update_rows(SandboxRecord, fields, ("id", "attempt"), sandbox_rows)
        _update_rows(
            BranchRecord,
            ("end", "digest", "digests"),
            ("sandbox", "attempt", "letter", "dropped"),
            branch_rows,
        )
        for sandbox_id, place in places.items():
            for letter, end in place.ends.items():
                if end.bands is not None:
                    BranchRecord.objects.filter(
                        sandbox=sandbox_id, attempt=place.attempt, letter=letter, dropped=False
                    ).update(bands=end.bands)


def _save_fields(instance: Model, **values: Any) -> None:
    """Set some fields of an instance, and save only those."""
    for name, value in values.items():
        setattr(instance, name, value)
    instance.save(update_fields=list(values))


def _update_rows(
    model: type[Model], values: tuple[str, ...], keys: tuple[str, ...], rows: list[dict[str, Any]]
) -> None:
    """Set the fields `values` of each row that matches its `keys`, with one prepared statement."""
    connection = connections[DEFAULT_DB_ALIAS]  # the proxy in django.db would look it up for each value
    fields: list[Any] = [model._meta.get_field(name) for name in (*values, *keys)]
    quote = connection.ops.quote_name
    columns = [f"{quote(field.column)} = %s" for field in fields]
    assignments = ", ".join(columns[: len(values)])
    conditions = " AND ".join(columns[len(values) :])
    parameters = [[field.get_db_prep_save(row[field.name], connection) for field in fields] for row in rows]
    with connection.cursor() as cursor:
        cursor.executemany(
            f"UPDATE {quote(model._meta.db_table)} SET {assignments} WHERE {conditions}", parameters
        )


def drop_branch(sandbox_id: UUID, letter: str) -> None:
    """Drop a branch. Commands that its forks share with it stay."""
    with transaction.atomic():
        row = load_branch(SandboxRecord.objects.get(id=sandbox_id), letter)
        _save_fields(row, dropped=True)


def save_pace(sandbox_id: UUID, speed: float, *, paused: bool) -> None:
    """Save the speed and the pause of a sandbox."""
    row = {"speed": speed, "paused": paused, "undone": "", "id": sandbox_id}
    values = ("speed", "paused") if paused else ("speed", "paused", "undone")
    _update_rows(SandboxRecord, values, ("id",), [row])


# Restarting and deleting


def start_over(sandbox_id: UUID) -> int:
    """Start a new attempt with an empty tape, and return its number. Only the latest attempts are kept, or
    none if the owner has reached the limit of commands, or half of the limit for long manifests."""
    with transaction.atomic():
        record = SandboxRecord.objects.get(id=sandbox_id)
        attempts_kept = VISITOR_ATTEMPTS_MAX if _is_of_visitor(record) else MEMBER_ATTEMPTS_MAX
        if (
            _has_reached_command_limit(record)
            or _count_manifest_characters(record) > MANIFESTS_TOTAL_LENGTH_MAX // 2
        ):
            attempts_kept = 0
        BranchRecord.objects.filter(sandbox=record, attempt__lte=record.attempt - attempts_kept).delete()
        _save_fields(
            record,
            attempt=record.attempt + 1,
            position=0,
            release=release(),
            branch=FIRST,
            undone="",
            is_revealed=False,
            differs=None,
            used_at=timezone.now(),
        )
        BranchRecord.objects.create(sandbox=record, attempt=record.attempt, letter=record.branch)
    checkpoints.remove([sandbox_id])
    return record.attempt


def delete(sandbox_id: UUID) -> None:
    """Remove a sandbox with its tape and checkpoint."""
    delete_all([sandbox_id])


def delete_all(sandbox_ids: list[UUID]) -> None:
    """Remove many sandboxes at once, which is ten times faster than one by one."""
    SandboxRecord.objects.filter(id__in=sandbox_ids).delete()
    checkpoints.remove(sandbox_ids)
    reload_elsewhere(sandbox_ids)


# Queries


def list_own_sandboxes(owner: str | None) -> list[SandboxRecord]:
    """Return the sandboxes that a person opened, newest first."""
    if not owner:
        return []
    return list(SandboxRecord.objects.filter(owner=owner, kind=SandboxRecord.OWN).order_by("-created_at"))


def find_latest_own_sandbox(owner: str) -> SandboxRecord | None:
    """Return the one that a person used last of the sandboxes that they opened, or None."""
    sandboxes = SandboxRecord.objects.filter(owner=owner, kind=SandboxRecord.OWN)
    return sandboxes.order_by("used_at", "created_at").last()


def load_owner(sandbox_id: UUID) -> str:
    """Return the owner of a sandbox; "" if it does not exist."""
    return SandboxRecord.objects.filter(id=sandbox_id).values_list("owner", flat=True).first() or ""


def load_kind(sandbox_id: UUID) -> str:
    """Return the kind of a sandbox; "" if it does not exist."""
    return SandboxRecord.objects.filter(id=sandbox_id).values_list("kind", flat=True).first() or ""


def find_command_refusal(sandbox_id: UUID) -> str:
    """Return why the sandbox takes no more commands, or ""."""
    record = RECORD.first(id=sandbox_id)
    return get_policy().command_refusal(record) if record else ""


def find_export_refusal(sandbox_id: UUID) -> str:
    """Return why the history of the sandbox may not leave the server, or ""."""
    record = RECORD.first(id=sandbox_id)
    return get_policy().export_refusal(record) if record else ""


def load_latest_sandboxes(owners: list[str]) -> dict[str, Any]:
    """Map each owner to the sandbox that they used last: {id, name, lesson, attempt, branch, position}. Loads
    no more, because a wall reads a hundred of them every second. If two are open at once, a lesson's sandbox
    wins."""
    later = SandboxRecord.objects.filter(owner=OuterRef("owner"), used_at__gt=OuterRef("used_at"))
    latest = SandboxRecord.objects.filter(~Exists(later), owner__in=owners)
    fields = ("owner", "id", "name", "lesson", "attempt", "branch", "position")
    return {record.owner: record for record in latest.order_by("lesson").values_list(*fields, named=True)}
