"""What to do with a replayed tape: compare it with the recording, or continue from it in a new sandbox."""

from dataclasses import dataclass, field
from typing import Any

from asgiref.sync import sync_to_async
from django.utils.translation import gettext as _

from k8sarch.cluster import Change, Tape, release
from k8sarch.sandbox.engine.jobs.replays import Play
from k8sarch.sandbox.models import Moment
from k8sarch.sandbox.storage import checkpoints, moments, store


@dataclass(slots=True)
class Comparison:
    """Finds the first change that differs from the recorded one."""

    prints: dict[int, bytes]
    first: Change | None = None

    def see(self, change: Change) -> None:
        mark = self.prints.get(change.number)
        if self.first is None and mark is not None and mark != moments.print_of(change):
            self.first = change


@dataclass(slots=True)
class MomentReplay:
    """A replay of a moment's tape with the running release, to check whether the result is the same."""

    moment: Moment
    comparison: Comparison = field(init=False)

    def __post_init__(self) -> None:
        self.comparison = Comparison(moments.prints_of(self.moment))

    async def then(self, play: Play) -> None:
        """Save the outcome."""
        await sync_to_async(moments.remember_outcome)(self.moment, self.outcome(play))

    def outcome(self, play: Play) -> dict[str, Any]:
        """One of {same: true}, {differs: number, at, message}, {differs: number} and {refused: why}."""
        first, count = self.comparison.first, play.changes
        if play.refusal:
            return {"refused": play.refusal}
        if play.digest == self.moment.digest:
            return {"same": True}
        if first is not None:
            return {
                "differs": first.number,
                "at": first.at,
                "message": play.projection.called(first.fact.describe()),
            }
        return {"differs": min(count, self.moment.changes, *self.comparison.prints) if count else 1}


def describe_outcome(moment: Moment) -> str:
    """Describe the last replay with this release in a sentence; empty if there was none."""
    outcome = moment.outcome
    if not outcome or moment.played_under != release():
        return ""
    if "same" in outcome:
        return _("Replayed with the running release, it is identical.")
    if "message" in outcome:
        return _(
            "Replayed with release %(release)s, it differs from change %(number)d on, at %(at).1f s. "
            "That change is now: %(message)s"
        ) % {
            "release": release(),
            "number": outcome["differs"],
            "at": outcome["at"] / 1e6,
            "message": outcome["message"],
        }
    if "differs" in outcome:
        return _("Replayed with release %(release)s, it already differs before change %(number)d.") % {
            "release": release(),
            "number": outcome["differs"],
        }
    return _("It cannot be replayed with release %(release)s. %(why)s") % {
        "release": release(),
        "why": outcome["refused"],
    }


@dataclass(slots=True)
class NewSandbox:
    """A replay that becomes a sandbox of `owner`, at the end of the tape."""

    owner: str
    name: str
    tape: Tape

    async def then(self, play: Play) -> None:
        """Create the sandbox, with the replayed cluster as its checkpoint."""
        if play.refusal:
            return
        try:
            play.address = await sync_to_async(self.opened)(play)
        except store.TooMany as error:
            play.refusal = str(error)
            return
        play.notice = self.notice(play)

    def opened(self, play: Play) -> str:
        """Create the sandbox and return its URL. Raises TooMany."""
        # Nothing is hidden from somebody who has the tape.
        record = store.create_played(
            owner=self.owner, name=self.name, tape=self.tape, position=play.until, is_revealed=True
        )
        play.projection.take_patch()
        checkpoints.write(record.id, checkpoints.take(play.running_cluster, play.projection, self.tape))
        return f"/sandboxes/{record.id}/"

    def notice(self, play: Play) -> str:
        """The message above the new sandbox: the release of the tape, and whether the result was the same."""
        if not self.tape.digest:
            return _("The tape was replayed. It has no digest, so the result cannot be compared.")
        known = (
            _("the running release")
            if self.tape.release == release()
            else _("another release, %(release)s") % {"release": self.tape.release or "?"}
        )
        if self.tape.digest == play.digest:
            return _("Recorded with %(release)s. The replay is identical: digest %(digest)s.") % {
                "release": known,
                "digest": play.digest,
            }
        return _(
            "Recorded with %(release)s. The replay differs: its digest is %(here)s, and %(then)s "
            "was recorded."
        ) % {
            "release": known,
            "here": play.digest,
            "then": self.tape.digest,
        }
