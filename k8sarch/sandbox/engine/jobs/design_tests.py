"""Tests the design in a learner's cluster: checks the rules in one copy, and plays the faults in another."""

from collections.abc import Callable, Iterator
from dataclasses import dataclass

from asgiref.sync import sync_to_async

from k8sarch.cluster import Tape
from k8sarch.sandbox.checks.exercises import Assessment, Copy, Criteria
from k8sarch.sandbox.checks.experiments import Experiment, Recording
from k8sarch.sandbox.engine.jobs.experiment_runs import ExperimentRun, keep, kept, key_of
from k8sarch.sandbox.engine.jobs.replays import Play
from k8sarch.sandbox.timeline.snapshot_file import self_disposing


@dataclass(eq=False, kw_only=True)
class DesignTest(ExperimentRun):
    """`save` runs in a database thread. It gets the result of the `rules`, and the recordings of the design
    and of the `reference`. They are empty if a rule is broken."""

    rules: Criteria
    reference: Experiment
    save: Callable[[Assessment, Recording, Recording], None]
    assessment: Assessment | None = None
    compared: Recording | None = None

    async def go_on(self) -> None:
        await self.take_all(self._checking_rules())
        if self.assessment is None or not self.assessment.is_passed:
            return
        await super().go_on()
        key = key_of(self.tape.spec, self.reference)
        if key not in kept:
            run = ExperimentRun(
                Tape(self.tape.spec), 0, self.owner, self.network, id=key, experiment=self.reference
            )
            await run.run()
            await keep(run)
        self.compared = kept[key]

    def _checking_rules(self) -> Iterator[None]:
        self.absorb()
        copy = Copy.of(self.running_cluster, self.projection, ())
        self_disposing(copy.cluster)
        self.assessment = yield from copy.assess(self.rules)

    async def then(self, _play: Play) -> None:
        if self.assessment is not None and not self.refusal:
            await sync_to_async(self.save)(self.assessment, self.recording, self.compared or Recording())
