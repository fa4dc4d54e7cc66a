"""The rows that every scene gets in a cluster whose learner does the work of a component."""

from typing import TypedDict

from k8sarch.cluster.cluster import Cluster
from k8sarch.cluster.roles.facts import MoveJudged
from k8sarch.cluster.roles.role import Item, Option, Turn
from k8sarch.cluster.roles.rounds import BETWEEN


class RoleOption(TypedDict):
    """An `Option` of cluster/roles/role.py."""

    move: str
    label: str
    target: str


class RoleItem(TypedDict):
    """An `Item` of cluster/roles/role.py."""

    title: str
    lines: list[str]
    of: str
    options: list[RoleOption]


class RoleTurn(TypedDict):
    """A `Turn` of cluster/roles/role.py."""

    ask: str
    options: list[RoleOption]
    items: list[RoleItem]
    subject: str


class RoleRow(TypedDict):
    title: str
    program: str
    machine: str  # "" if the role belongs to no machine
    state: str  # see cluster/roles/rounds.py
    round: int
    rounds: int
    can_start: bool
    turn: RoleTurn | None  # the decision that is due


class MoveRow(TypedDict):
    """The fields of `MoveJudged`."""

    round: int
    moved_at: int
    expected: str
    grade: str
    request: str
    reason: str
    effect: str


class RoleTables(TypedDict, total=False):
    role: dict[str, RoleRow]  # one row, "now"
    moves: dict[str, MoveRow]  # by "@instant"


def build_role_tables(cluster: Cluster) -> RoleTables:
    rounds = cluster.rounds
    if rounds is None:
        return {}
    role, turn = rounds.role, rounds.turn()
    row: RoleRow = {
        "title": role.title,
        "program": role.program,
        "machine": role.of if role.of in cluster.world.machines else "",
        "state": rounds.state,
        "round": rounds.number,
        "rounds": rounds.count,
        "can_start": rounds.state == BETWEEN and role.is_available(),
        "turn": _describe_turn(turn) if turn else None,
    }
    moves = {f"@{move.moved_at}": _describe_move(move) for move in rounds.judged}
    return {"role": {"now": row}, "moves": moves}


def _describe_turn(turn: Turn) -> RoleTurn:
    return {
        "ask": turn.ask,
        "options": _describe_options(turn.options),
        "items": [_describe_item(item) for item in turn.items],
        "subject": turn.subject,
    }


def _describe_item(item: Item) -> RoleItem:
    return {
        "title": item.title,
        "lines": list(item.lines),
        "of": item.of,
        "options": _describe_options(item.options),
    }


def _describe_options(options: tuple[Option, ...]) -> list[RoleOption]:
    return [{"move": option.move, "label": option.label, "target": option.target} for option in options]


def _describe_move(move: MoveJudged) -> MoveRow:
    return {
        "round": move.round,
        "moved_at": move.moved_at,
        "expected": move.expected,
        "grade": move.grade,
        "request": move.request,
        "reason": move.reason,
        "effect": move.effect,
    }
