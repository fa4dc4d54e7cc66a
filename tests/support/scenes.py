"""Samples for the tests of the scenes: what a page has at an instant, as the input of a scene's `draw`."""

import copy
from collections.abc import Iterator
from functools import cache
from typing import Any

import orjson

from courses import catalogue
from courses.catalogue.point import points_in
from courses.catalogue.tour import TourStep, tour_of
from courses.learning.consumers import questions_of
from k8sarch.cluster import parse_duration
from k8sarch.sandbox.checks import locate
from k8sarch.sandbox.engine.core.frames import build_projection
from k8sarch.sandbox.engine.delivery.scene_feed import build_scene_tables
from k8sarch.sandbox.engine.jobs.tours import record_tour
from k8sarch.sandbox.engine.jobs.trial import Trial
from k8sarch.sandbox.projection.turning_points import COMMAND
from k8sarch.sandbox.protocol.requests import ShowScene


def sample(trial: Trial, scene: str, focus: str = "", *, system: bool = False) -> dict[str, Any]:
    """Return the input of a scene for the present instant of a trial, without its size."""
    sandbox = trial.sandbox
    sandbox.output.timers.look(sandbox.cluster, sandbox.projection, sandbox.hides)
    message = build_projection(sandbox)
    found = {
        "scene": scene,
        "focus": focus,
        "now": message["at"],
        "projection": {key: message[key] for key in ("tables", "at", "number")},
        "tables": build_scene_tables(sandbox, ShowScene(scene, focus, system)),
    }
    return copy.deepcopy(found)


def lesson_stops(number: str) -> Iterator[tuple[Trial, dict[str, Any]]]:
    """Play the answer of a lesson. Yields the trial at its start, at each turning point and at its end, with
    the row of that turning point. The moment of a block `point` counts as one."""
    course = catalogue.current()
    lesson = course.numbered(number)
    given = (course.clusters[lesson.cluster], questions_of(lesson))
    whole = Trial(*given, lesson.task.answer, lesson.files)
    points = [point for point in whole.turning_points() if point["event"] != COMMAND]
    for block in points_in(lesson):
        shape, at, _ = locate(whole.evidence, block.moment.fact, block.moment.where, block.right)
        points.append(
            {
                "at": at,
                "message": block.ask,
                "of": shape,
                "scene": block.scene,
                "focus": block.focus,
                "is_question": True,
            }
        )
    points.sort(key=lambda point: point["at"])
    trial = Trial(*given, [], lesson.files)
    cluster = trial.sandbox.cluster
    points = [point for point in points if point["at"] >= cluster.now]
    yield trial, {"message": "start", "of": ""}
    for line in lesson.task.answer:
        if not line.startswith("run "):
            trial.play([line])
            continue
        end = cluster.now + parse_duration(line.removeprefix("run "))
        while points and points[0]["at"] <= end:
            point = points.pop(0)
            trial.play([f"run {max(point['at'] - cluster.now, 0)}us"])
            yield trial, point
        trial.play([f"run {end - cluster.now}us"])
    yield trial, {"message": "end", "of": ""}


@cache
def recorded_steps(number: str) -> list[tuple[TourStep, dict[str, Any]]]:
    """Each step of a tour with its recording."""
    lesson = catalogue.current().numbered(number)
    tour = tour_of(lesson)
    recording = orjson.loads(
        record_tour(catalogue.current().clusters[lesson.cluster], tour.setup, tour.shots(lesson))
    )
    return list(zip(tour.steps, recording, strict=True))
