"""Replays an incident: as the learner handled it, without the learner, and with the answer of the lesson.

The last two are the same for everybody with the same lesson and seed, so their results are kept.
"""

from collections.abc import Callable
from dataclasses import asdict, dataclass, field
from functools import partial
from typing import Any

from asgiref.sync import sync_to_async

from k8sarch.cluster import ByInstructor, Command, Tape, command_from
from k8sarch.explain import ClusterView, Scope
from k8sarch.explain.story import PLACEHOLDER
from k8sarch.sandbox.checks import Evidence, Incident
from k8sarch.sandbox.checks.incidents import Baseline, baseline_length, judge, tell
from k8sarch.sandbox.engine.jobs.replays import Play
from k8sarch.sandbox.limits import INCIDENTS_KEPT

kept: dict[str, Any] = {}  # results by kind and tape


class AnswerReplay(Play):
    """A replay whose commands can contain placeholders such as {pod:web}."""

    def read(self, line: str) -> Command:
        view = ClusterView(self.running_cluster)
        return command_from(PLACEHOLDER.sub(lambda match: view.word(match[1]), line))


@dataclass(eq=False, kw_only=True)
class IncidentReplay(Play):
    """Replays the `tape` of the learner, and what it is compared with. `answer`: the lesson's commands.
    `save` gets the result, in a database thread: {marks, own, answer}, as plain data."""

    incident: Incident
    answer: Tape
    save: Callable[[dict[str, Any]], None]
    result: dict[str, Any] = field(default_factory=dict)

    async def run(self) -> None:
        """Replay everything. Raises CannotPlay."""
        spec, own = self.tape.spec, await _collect(Play(self.tape, self.until, self.owner, self.network))
        by_others = tuple(each for each in self.tape.lines if each[1].startswith(f"{ByInstructor.verb} "))
        length = baseline_length(self.incident, self.until - spec.arrival)
        alone = Tape(spec, by_others, end=spec.arrival + length)
        baseline = await _once("baseline", Play(alone, alone.end, self.owner, self.network), Baseline.of)
        answer = await _once(
            "answer",
            AnswerReplay(self.answer, self.answer.end, self.owner, self.network),
            partial(tell, self.incident),
        )
        marks = [asdict(mark) for mark in judge(self.incident, own, baseline)]
        self.result = {"marks": marks, "own": tell(self.incident, own), "answer": answer}

    async def then(self, _play: Play) -> None:
        """Save the result."""
        if not self.refusal:
            await sync_to_async(self.save)(self.result)


async def _once(kind: str, play: Play, result_of: Callable[[Evidence], Any]) -> Any:
    """Return the result of a replay. It is computed once. Raises CannotPlay."""
    key = f"{kind} {play.tape.text()}"
    if key not in kept:
        kept[key] = result_of(await _collect(play))
        while len(kept) > INCIDENTS_KEPT:
            del kept[next(iter(kept))]
    return kept[key]


async def _collect(play: Play) -> Evidence:
    """Replay a tape, and return what checks look at. Raises CannotPlay."""
    evidence = Evidence({}, play.tape.spec.arrival, scope=Scope(play.tape.spec.shown_system_pods))
    play.see = evidence.take
    await play.run()
    evidence.look(play.running_cluster, play.projection)
    return evidence
