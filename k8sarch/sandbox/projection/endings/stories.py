"""Decides when the story of a fault ends.

A story begins with a fault, or with the end of one. Later commands belong to it until the cluster is well:
visitors are served, no pod is missing, no eviction is due, and pods could be replaced. It ends

- when the cluster has been well for CALM, or for LATENT_CALM while a fault may still be noticed;
- otherwise when nothing has helped for STANDSTILL.

Only the past decides, so a replay has the same endings. If more happens after one, the story continues.
"""

from k8sarch.cluster import (
    Change,
    CommandGiven,
    PodUnschedulable,
    RequestAnswered,
    RequestFailed,
    minutes,
    seconds,
)
from k8sarch.explain import events
from k8sarch.sandbox.limits import LOOK_AHEAD_MAX
from k8sarch.sandbox.projection.endings.card import build_ending, choose_title
from k8sarch.sandbox.projection.endings.faults import Fault, parse_fault
from k8sarch.sandbox.projection.endings.story import Story, is_failing
from k8sarch.sandbox.projection.endings.waits import Step
from k8sarch.sandbox.projection.turning_points import (
    COMMAND,
    ENDING,
    USUAL_EVENTS,
    Named,
    Point,
    TurningPoints,
)
from k8sarch.sandbox.protocol.rows import EndingOutcome

CALM = seconds(20)  # longer than the Lease of a leader, and than the time over which success is measured
LATENT_CALM = minutes(3)  # a kubelet needs more than two minutes to notice a frozen runtime
STANDSTILL = minutes(7)  # a disk is detached by force after six minutes, and a back-off ends after five
SILENT_STANDSTILL = seconds(10)  # an ending needs a change, and the last one comes after half a minute
AFTER_STOP_MAX = LOOK_AHEAD_MAX - seconds(30)  # so that "Let time pass" always finds the ending
CHECK_PERIOD = seconds(1)

# Only a sandbox that stops at these gets the endings.
SANDBOX_STOPS = tuple(Named(event) for event in (*sorted(USUAL_EVENTS), ENDING))


class Stories:
    """Adds the endings to the turning points. Call `take` with each change after they have taken it."""

    def __init__(self, turning_points: TurningPoints) -> None:
        self.turning_points = turning_points
        self.story: Story | None = None
        self.faults: list[Fault] = []  # that were started, and may still last

    def take(self, change: Change) -> None:
        if self.turning_points.hides:
            return
        event = self.turning_points.rows.get(str(change.number), {}).get("event")
        if event == COMMAND and isinstance(change.fact, CommandGiven):
            self._take_command(change, change.fact.line)
        story = self.story
        if story is None:
            return
        _record(story, change, event)
        if event is None and story.outcome != "well" and change.at - story.checked_at >= CHECK_PERIOD:
            story.checked_at = change.at
            self._end_if_due(story, change)

    def _take_command(self, change: Change, line: str) -> None:
        fault, is_repair = parse_fault(line), line.startswith("heal ")
        tables = self.turning_points.tables
        if fault is not None and not is_repair:
            self.faults = [other for other in self.faults if other != fault and other.lasts(tables)]
            self.faults.append(fault)
        if self.story is None or self.story.outcome == "well":
            self.story = None if fault is None else Story(change, tables, fault, is_repair=is_repair)
        story = self.story
        if story is None:
            return
        story.faults = self.faults
        if fault is None:
            story.harm.endpoints.clear()  # the command may change the number of pods
            story.waits.begin(change, (Step(story.begun), Step(change.at, "until your command")))
        elif is_repair:
            story.waits.begin(change, (Step(story.begun), Step(change.at, "until you ended the fault")))
        else:
            _start_fault(story, change, fault)

    def _end_if_due(self, story: Story, change: Change) -> None:
        now = change.at
        story.harm.note_endpoints(story.tables)
        story.note_blockage()
        is_eviction_due = any(
            eviction.due > now and pod in story.tables["pods"]
            for pod, eviction in self.turning_points.evictions.items()
        )
        if is_eviction_due or story.is_troubled():
            story.troubled_at = now
        calm = LATENT_CALM if story.may_more_follow() else CALM
        is_overdue = now - story.stopped_at >= AFTER_STOP_MAX
        silence = now - story.progressed_at
        timeout = SILENT_STANDSTILL if story.is_falling_silent() else STANDSTILL
        is_standstill = silence >= timeout and now - story.troubled_at < CALM
        if now - story.troubled_at >= calm and (silence >= calm or is_overdue):
            self._end(story, change, "well")
        elif story.outcome is None and (is_overdue or is_standstill):
            self._end(story, change, "waiting" if is_eviction_due else "stuck")

    def _end(self, story: Story, change: Change, outcome: EndingOutcome) -> None:
        story.outcome = outcome
        rows, last_failure = self.turning_points.rows, story.harm.last_failure
        has_recent_errors = last_failure is not None and change.at - last_failure < LATENT_CALM
        commands = [
            row["message"] for key, row in rows.items() if row["event"] == COMMAND and int(key) >= story.first
        ]
        title = choose_title(story, outcome, has_recent_errors=has_recent_errors)
        self.turning_points.add(change, ENDING, Point("", title))
        rows[str(change.number)]["ending"] = build_ending(story, outcome, commands)


def _start_fault(story: Story, change: Change, fault: Fault) -> None:
    story.is_repair = False
    if not story.harm.failed:
        story.fault = fault
    story.waits.begin(change, (Step(change.at),))
    story.harm.targets.add(fault.machine)
    if fault.name == "crash_process":
        story.waits.restarts.add(f"{fault.machine}/{fault.process}")


def _record(story: Story, change: Change, event: str | None) -> None:
    """Note a change, which is a turning point if it has an `event`."""
    fact = change.fact
    if isinstance(fact, RequestAnswered):
        story.harm.count_answer(fact)
    elif isinstance(fact, RequestFailed):
        story.harm.count_failure(change.at, fact, story.tables)
        story.troubled_at = change.at
        if story.outcome == "well":
            story.resume(change.at)
    elif isinstance(fact, PodUnschedulable):
        story.refusals = {key: old for key, old in story.refusals.items() if key in story.tables["pods"]}
        story.refusals[fact.pod] = fact
    elif events.NODE_UNKNOWN.matches(change) and story.is_unheard(change.fact.name):
        story.unheard.add(change.fact.name)
    path = story.waits.follow(change, story.tables)
    if path and path[-1].at == change.at:
        story.progressed_at = change.at
        if path is story.waits.recovery and is_failing(story.tables):
            story.relief = path
    if event == COMMAND or event in USUAL_EVENTS:
        story.resume(change.at)
