"""Judges an exercise by its tape. This needs no sandbox, and sees changes that a journal has dropped."""

from collections.abc import Iterator
from dataclasses import dataclass
from uuid import UUID

from asgiref.sync import sync_to_async
from django.utils.translation import gettext as _

from k8sarch.cluster import Change, Tape
from k8sarch.sandbox.checks.exercises import Assessment, Copy, Criteria
from k8sarch.sandbox.engine.jobs.proofs import Unfinished
from k8sarch.sandbox.engine.jobs.replays import Play, plays
from k8sarch.sandbox.storage import checkpoints
from k8sarch.sandbox.timeline.snapshot_file import self_disposing


@dataclass(eq=False, kw_only=True)
class TapeAssessment(Play):
    """`earlier`: the changes before the checkpoint from which it starts."""

    criteria: Criteria
    earlier: tuple[Change, ...] = ()
    copy: Copy | None = None
    is_checking: bool = False
    found: Assessment | None = None

    def _watched(self) -> Copy:
        if self.copy is None:
            self.copy = Copy.around(self.running_cluster, self.projection, self.earlier)
            self.copy.watch(self.criteria)
        return self.copy

    def absorb(self) -> None:
        copy = self._watched()
        copy.absorb()
        if not self.is_checking:  # only the checks read what was printed
            copy.printed.clear()

    async def go_on(self) -> None:
        self.is_checking = True
        await self.take_all(self._checking())

    def _checking(self) -> Iterator[None]:
        self.found = yield from self._watched().assess(self.criteria)

    async def then(self, _play: Play) -> None:
        self.copy, self.earlier = None, ()


async def assess_tape(
    tape: Tape, criteria: Criteria, *, source: UUID, owner: str, network: str = ""
) -> Assessment:
    """Judge the end of a tape. A checkpoint of the sandbox `source` saves time, if there is one.

    Raises Unfinished, and CannotPlay while the server is busy or `owner` has another replay.
    """
    if min([tape.end, *(at for at, _line in tape.lines[:1])]) < tape.spec.arrival:
        return Assessment(False, _("You went back to before the task began."), ())
    play = TapeAssessment(tape, tape.end, owner, network, criteria=criteria)
    if restored := await sync_to_async(checkpoints.load)(source, tape, tape.end):
        cluster = self_disposing(restored.cluster)
        if not criteria.needs_replay(cluster):
            play.cluster, play.projection = cluster, restored.projection
            play.earlier = cluster.world.journal.recent()
    plays.begin(play, play.then)
    await plays.wait(play, patience=None)
    if play.found is None:
        raise Unfinished(play.refusal)
    return play.found
