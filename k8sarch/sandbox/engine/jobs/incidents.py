"""Jobs that replay an incident: as the learner handled it, without the learner, and with the lesson's answer.

All raise CommandError if this release refuses a command.
"""

from collections.abc import Mapping, Sequence
from dataclasses import asdict
from typing import Any, TypedDict

from k8sarch.cluster import ClusterSpec, Tape
from k8sarch.explain import Scope
from k8sarch.explain.script import parse_script
from k8sarch.sandbox.checks import Evidence, Incident
from k8sarch.sandbox.checks.headless import HeadlessCluster
from k8sarch.sandbox.checks.incidents import Baseline, build_timeline, judge

Timeline = list[dict[str, Any]]  # see `build_timeline`


class IncidentReport(TypedDict):
    """The marks of a learner, as plain data, and the timelines of the learner and of the lesson's answer."""

    marks: list[dict[str, Any]]
    own: Timeline
    answer: Timeline


def measure_baseline(tape: Tape) -> Baseline:
    """Measure the incident on a tape without the learner's commands."""
    return Baseline.of(_collect_evidence(tape, tape.end))


def play_answer(
    incident: Incident, spec: ClusterSpec, answer: Sequence[str], files: Mapping[str, str]
) -> Timeline:
    """Return the timeline of the script `answer`."""
    headless = HeadlessCluster.create(spec, Scope(spec.shown_system_pods))
    headless.runner.files = files
    headless.runner.run_until(spec.arrival)
    headless.runner.play_script(parse_script(answer))
    return build_timeline(incident, headless.update_evidence())


def report_incident(
    incident: Incident, tape: Tape, until: int, baseline: Baseline, answer: Timeline
) -> IncidentReport:
    """Judge how the learner handled the incident up to the instant `until`."""
    evidence = _collect_evidence(tape, until)
    marks = [asdict(mark) for mark in judge(incident, evidence, baseline)]
    return IncidentReport(marks=marks, own=build_timeline(incident, evidence), answer=answer)


def _collect_evidence(tape: Tape, until: int) -> Evidence:
    headless = HeadlessCluster.create(tape.spec, Scope(tape.spec.shown_system_pods))
    headless.runner.replay(tape, until)
    return headless.update_evidence()
