"""Carries out the requests that move a sandbox in time or between its branches."""

from django.utils.translation import gettext as _

from k8sarch.sandbox.engine.core.frames import describe_branches
from k8sarch.sandbox.engine.core.sandbox import Sandbox
from k8sarch.sandbox.engine.core.worker import Worker
from k8sarch.sandbox.limits import BRANCHES_MAX, SEEK_MAX
from k8sarch.sandbox.projection.conditions import CONDITIONS
from k8sarch.sandbox.protocol.requests import (
    Approach,
    Compare,
    DropBranch,
    Go,
    Live,
    RequestError,
    RunUntil,
    Step,
    ToBranch,
    TravelRequest,
)
from k8sarch.sandbox.timeline.branches import Branch


def carry_out(worker: Worker, sandbox: Sandbox, request: TravelRequest) -> None:
    """Start the request. Raises RequestError before anything has changed."""
    now, playback = sandbox.now, sandbox.playback
    match request:
        case Go(at):
            visit(worker, sandbox, max(at, sandbox.first_instant))
        case Step(what, back=True):
            earlier = sandbox.timeline.before(what, hides=sandbox.hides)
            visit(worker, sandbox, max(earlier, sandbox.first_instant))
        case Step(what, back=False):
            playback.run_until(now + SEEK_MAX, CONDITIONS[what], pauses=what == "cause")
        case RunUntil("instant", at=int() as at):
            if at <= now:
                raise RequestError(_("That instant has passed. Go back to it on the timeline."))
            playback.run_until(min(at, now + SEEK_MAX), pauses=True)
        case RunUntil("timer", of=of):
            timer = sandbox.output.timers.rows.get(of)
            if timer is None or timer.get("due", 0) <= now:
                raise RequestError(_("That timer is no longer running."))
            playback.run_until(min(timer["due"], now + SEEK_MAX), pauses=True)
        case RunUntil(what) if what in CONDITIONS:
            playback.run_until(now + SEEK_MAX, CONDITIONS[what], pauses=True)
        case RunUntil():
            message = _("It can run until an instant, the end of a timer, or one of: {names}.")
            raise RequestError(message.format(names=", ".join(CONDITIONS)))
        case Approach(seconds, is_slower):
            playback.run_to_next(now, seconds, is_slower=is_slower)
        case Live():
            go_live(worker, sandbox)
            playback.play(sandbox.now)
        case ToBranch(letter):
            _show_branch(worker, sandbox, _get_branch(sandbox, letter))
        case DropBranch(letter):
            drop_branch(worker, sandbox, letter)
        case Compare(letter):
            compare(worker, sandbox, letter)


def go_live(worker: Worker, sandbox: Sandbox) -> None:
    worker.seek(sandbox, sandbox.timeline.destination_end)


def visit(worker: Worker, sandbox: Sandbox, at: int, letter: str | None = None) -> None:
    """Show another instant. In the past the clock is paused until somebody plays."""
    worker.seek(sandbox, at, letter)
    if sandbox.is_past:
        sandbox.playback.visit_past()


def _get_branch(sandbox: Sandbox, letter: str) -> Branch:
    """Return the branch with that letter. Raises RequestError."""
    branches = sandbox.timeline.branches
    if letter not in branches:
        raise RequestError(
            _("There is no branch {letter}. Choose one of: {names}.").format(
                letter=letter, names=", ".join(sorted(branches))
            )
        )
    return branches[letter]


def _show_branch(worker: Worker, sandbox: Sandbox, branch: Branch) -> None:
    """Show another branch at the same instant, or at its end if it is shorter. If it is the compared branch,
    the two are swapped."""
    before, compared = sandbox.branch, sandbox.timeline.comparison
    is_compared = compared is not None and compared.branch is branch
    if is_compared:
        worker.compare(sandbox, None)
    visit(worker, sandbox, min(sandbox.now, branch.end), branch.letter)
    if is_compared and before is not branch:
        worker.compare(sandbox, before)


def compare(worker: Worker, sandbox: Sandbox, letter: str | None) -> None:
    """Show a branch beside the current one. Raises RequestError."""
    branch = None if letter is None else _get_branch(sandbox, letter)
    if branch is sandbox.branch:
        raise RequestError(
            _("Branch {letter} is already shown. Choose another one to compare.").format(letter=letter)
        )
    worker.compare(sandbox, branch)


def check_droppable(sandbox: Sandbox, letter: str) -> None:
    """Raise RequestError unless there is such a branch, and it is not shown."""
    timeline, branch = sandbox.timeline, _get_branch(sandbox, letter)
    if branch is timeline.branch or branch is timeline.destination:
        raise RequestError(
            _("Branch {letter} is shown. Go to another branch before you delete it.").format(letter=letter)
        )


def drop_branch(worker: Worker, sandbox: Sandbox, letter: str) -> None:
    """Remove a branch that is not shown. Raises RequestError."""
    check_droppable(sandbox, letter)
    timeline, branch = sandbox.timeline, sandbox.timeline.branches[letter]
    if timeline.comparison is not None and timeline.comparison.branch is branch:
        worker.compare(sandbox, None)
    timeline.drop(branch)
    sandbox.output.notices.append(describe_branches(sandbox))


def make_fork(sandbox: Sandbox) -> Branch:
    """Return the branch that a command at the current past instant would open. Raises RequestError if there
    are too many."""
    branch = sandbox.timeline.fork()
    if branch is None:
        raise RequestError(
            _(
                "A sandbox can have at most {count} branches. Delete one that you no "
                "longer need, and try again."
            ).format(count=BRANCHES_MAX)
        )
    return branch
