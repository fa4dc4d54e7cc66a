"""`manage.py lesson`: check or preview a lesson file, and list the names that lessons can use."""

import json
import os
import subprocess
import sys
from inspect import getdoc, signature
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

from django.conf import settings
from django.core.management.base import BaseCommand, CommandError, CommandParser

from courses import catalogue
from courses.catalogue import chains, json_schema, lesson_file
from courses.catalogue.document import LessonError
from courses.catalogue.durations import find_unproven
from courses.catalogue.fields import INJECTED_ARGUMENTS
from courses.catalogue.lesson import Lesson
from courses.catalogue.proofs import prove
from courses.catalogue.tour import tour_of
from courses.learning.chain_cards import solution, told
from courses.learning.challenges import challenge_of
from courses.learning.consumers import questions_of
from k8sarch.cluster import Cluster
from k8sarch.cluster import CommandError as ClusterError
from k8sarch.explain.events import EVENTS_BY_NAME
from k8sarch.sandbox.api import Trial, tours
from k8sarch.sandbox.checks import CHECKS, EFFECTS, EVENTS, LINKS, MEASURES
from k8sarch.sandbox.protocol.messages import PartState


class Command(BaseCommand):
    help = (
        "check: read lesson files, play their tasks, and print what a learner would see. "
        "chain: play their tasks, and save the chain of causes for the handout. "
        "sliders: play every position of their sliders, and print the figures. "
        "preview: show the page of a lesson, and reload it whenever the file is saved. "
        "names: list the checks, measures, links, effects and turning points that a lesson can name. "
        "schemas: write the JSON Schemas for an editor into a folder."
    )

    def add_arguments(self, parser: CommandParser) -> None:
        parser.add_argument("action", choices=["check", "chain", "sliders", "preview", "names", "schemas"])
        parser.add_argument("files", nargs="*", type=Path, metavar="FILE")
        parser.add_argument("--port", default="0", help="of the preview (default: any free port)")

    def handle(self, *, action: str, files: list[Path], port: str, **options: object) -> None:
        if action == "names":
            self.print_names()
        if action == "schemas":
            self.write_schemas(files)
            return
        if action == "preview":
            sys.exit(self.preview(files, port))
        problems = 0
        for path in files:
            path = path.resolve()
            try:
                lesson, clusters = lesson_file.read(path), catalogue.read_clusters(path.parents[2])
                clusters |= {lesson.cluster: lesson.own_cluster} if lesson.own_cluster else {}
                if action == "chain":
                    self.save_chain(lesson, clusters, path.parents[1] / "chains.yaml")
                elif action == "check" and (challenge := challenge_of(lesson)):
                    for result in prove(challenge.variant, challenge=challenge):
                        self.stdout.write(
                            str(result) if result.is_expected else self.style.ERROR(str(result))
                        )
                        problems += not result.is_expected
                elif action == "sliders":
                    problems += self.check_sliders(lesson)
                else:
                    problems += self.report(unknown_misconceptions(lesson, path))
                    problems += self.check_lesson(lesson, clusters, path)
            except (LessonError, OSError, ClusterError) as error:
                raise CommandError(str(error)) from error
        if problems:
            raise CommandError(f"{problems} problem{'s' * (problems > 1)} found.")

    def preview(self, files: list[Path], port: str) -> int:
        """Serve the lesson with a database of its own until Ctrl-C. Returns the exit code."""
        if len(files) != 1:
            raise CommandError("Name the file of one lesson.")
        path = files[0].resolve()
        try:
            lesson_file.read(path)
            catalogue.read(path.parents[2])
        except (LessonError, OSError) as error:
            raise CommandError(str(error)) from error
        with TemporaryDirectory() as data:
            variables = {
                "K8SARCH_PREVIEW": str(path),
                "K8SARCH_LESSONS": str(path.parents[2]),
                "K8SARCH_DATA": data,
                "K8SARCH_DEBUG": "1",  # no template is cached
            }
            command = [sys.executable, "-m", "k8sarch", "up", "--no-warm-up", "--empty-demo", "--port", port]
            process = subprocess.Popen(command, cwd=settings.BASE_DIR, env={**os.environ, **variables})
            while True:
                try:
                    return process.wait()
                except KeyboardInterrupt:
                    continue  # the server gets the signal, too, and ends by itself

    def write_schemas(self, folders: list[Path]) -> None:
        """Write one file for each format, such as exercise.json."""
        if len(folders) != 1:
            raise CommandError("Name the folder for the schemas.")
        folder = folders[0]
        try:
            folder.mkdir(parents=True, exist_ok=True)
            for name in json_schema.FORMATS:
                text = json.dumps(json_schema.build_schema(name), indent=2)
                (folder / f"{name}.json").write_text(f"{text}\n", encoding="utf-8")
        except OSError as error:
            raise CommandError(str(error)) from error
        self.stdout.write(f"Wrote {len(json_schema.FORMATS)} schemas to {folder}.")

    def save_chain(self, lesson: Lesson, clusters: dict[str, dict[str, Any]], path: Path) -> None:
        """Play the answer of the lesson, and save its causal chain in `path`."""
        others = {number: chain for number, chain in chains.read(path).items() if number != lesson.number}
        if lesson.task is None or lesson.explain is None:
            chains.write(path, others)
            return
        trial = Trial(clusters[lesson.cluster], questions_of(lesson), lesson.task.answer, lesson.files)
        chain = told(trial.cards("seed") or ())
        chains.write(path, {**others, lesson.number: chain})
        self.stdout.write(f"{lesson.number}: {len(chain)} steps")

    def check_sliders(self, lesson: Lesson) -> int:
        """Print the figures of every position. Returns the number of problems."""
        problems = []
        for slider in lesson.sliders:
            self.stdout.write(f"\nThe slider {slider.name}:")
            for position in slider.positions:
                spec, experiment = slider.build_run(position, lesson.files)
                recording = experiment.record(Cluster(spec))
                figures = ", ".join(f"{metric.name} {metric.value(recording):g}" for metric in slider.metrics)
                self.stdout.write(f"  {' '.join(position)}: {figures}")
                problems += slider.find_false_claims(position, recording)
        for problem in problems:
            self.stdout.write(self.style.ERROR(problem))
        return len(problems)

    def print_names(self) -> None:
        """Print the names with their arguments and the first line of their description."""
        for title, functions in (
            ("Checks (check:)", CHECKS),
            ("Measures (measure:)", MEASURES),
            ("Links of a chain (links:)", LINKS),
            ("Effects to explain (of:)", EFFECTS),
        ):
            self.stdout.write(self.style.MIGRATE_HEADING(title))
            for name, function in functions.items():
                arguments = [
                    parameter
                    for parameter in signature(function).parameters
                    if parameter not in INJECTED_ARGUMENTS
                ]
                self.stdout.write(f"  {name}({', '.join(arguments)}): {getdoc(function)}")
        self.stdout.write(self.style.MIGRATE_HEADING("Turning points (on:)"))
        self.stdout.write(f"  {', '.join(sorted(EVENTS))}")
        self.stdout.write(self.style.MIGRATE_HEADING("Events (fact:, until)"))
        self.stdout.write(f"  {', '.join(sorted(EVENTS_BY_NAME))}")

    def check_lesson(self, lesson: Lesson, clusters: dict[str, dict[str, Any]], path: Path) -> int:
        """Print what happens in the lesson. Returns the number of problems."""
        self.stdout.write(self.style.MIGRATE_HEADING(f"{lesson.number} {lesson.title}"))
        if lesson.cluster not in clusters:
            raise CommandError(f"There is no cluster {lesson.cluster!r}. There are: {', '.join(clusters)}.")
        if tour := tour_of(lesson):
            recording = json.loads(
                tours.record_tour(clusters[lesson.cluster], tour.setup, tour.shots(lesson))
            )
            for step, recorded in zip(tour.steps, recording, strict=True):
                self.stdout.write(f"{recorded['frames'][-1]['now'] / 1e6:9.3f}  {step.title}")
                for command, output in recorded["terminal"]:
                    self.stdout.write(f"$ {command}\n{output}")
        if lesson.task is None:
            return self.report(find_unproven(lesson, ()))
        questions, spec = questions_of(lesson), clusters[lesson.cluster]
        idle_verdict = Trial(spec, questions, ["run 120s"], lesson.files).verdict
        self.stdout.write(f"After 120 s without a command: {format_part_state(idle_verdict['parts'][0])}")

        trial = Trial(spec, questions, lesson.task.answer, lesson.files)
        verdict = trial.verdict
        self.stdout.write("\nThe clock stops (seconds of cluster time, and since the last command):")
        for point in trial.turning_points():
            self.stdout.write(f"{point['at'] / 1e6:9.3f} {point['after'] / 1e6:+9.3f}  {point['message']}")
        self.stdout.write("\nThe answer:")
        for part, state in zip(lesson.task.parts, verdict["parts"], strict=False):
            self.stdout.write(f"  {part.say}  {format_part_state(state)}")
        marks = trial.marks(lesson.task.incident) if lesson.task.incident else []
        for mark in marks:
            self.stdout.write(f"Mark for {mark.kind}: {'yes' if mark.is_earned else 'no'}. {mark.message}")
        for kind, result in verdict["measured"].items():
            self.stdout.write(f"Measured {kind}: {result['value']}: {result['message']}")
        cards = trial.cards("seed")
        if lesson.explain:
            self.stdout.write("\nThe cards, in order:")
        for card in solution(cards or ()):
            self.stdout.write(f"{card['moment']['at'] / 1e6:9.3f}  {card['message']}")
        wrong_verdict = (
            Trial(spec, questions, lesson.task.wrong, lesson.files).verdict if lesson.task.wrong else None
        )
        if wrong_verdict:
            self.stdout.write(f"\nThe wrong way: {format_part_state(wrong_verdict['parts'][-1])}")

        failures = {
            "The first part is done without a command.": idle_verdict["parts"][0]["state"] == "done",
            "The answer does not complete the task.": not verdict["passed"],
            "The chain lacks a link.": lesson.explain is not None and cards is None,
            "The wrong way completes the task.": wrong_verdict is not None and wrong_verdict["passed"],
            "The answer does not earn every mark.": not all(mark.is_earned for mark in marks),
        }
        problems = find_unproven(lesson, trial.durations()) + [
            text for text, failed in failures.items() if failed
        ]
        question = lesson.predict.question if lesson.predict else None
        if question and question.kind not in verdict["measured"]:
            remedy = (
                "Correct its 'with', or let the answer run longer"
                if question.measure
                else "Add 'measure' and 'with'"
            )
            problems.append(
                f"{place_of('```predict', path)}: The answer decides no prediction. {remedy}; "
                'see "A prediction" in docs/reference/lesson-format.md.'
            )
        return self.report(problems)

    def report(self, problems: list[str]) -> int:
        for problem in problems:
            self.stdout.write(self.style.ERROR(problem))
        return len(problems)


def unknown_misconceptions(lesson: Lesson, path: Path) -> list[str]:
    """One problem for each misconception that has no correction."""
    file = path.parents[2] / "misconceptions.yaml"
    tags = {choice.misconception for quiz in lesson.all_quizzes for choice in quiz.choices}
    if lesson.predict:
        tags |= {wrong.belief for wrong in lesson.predict.question.wrong_answers.values()}
    return [
        f"{place_of(tag, path)}: The misconception {tag!r} has no correction. Add one to {file}."
        for tag in sorted(tags - {"", *catalogue.read_corrections(file.parent)})
    ]


def place_of(text: str, path: Path) -> str:
    """FILE:LINE of the first occurrence of a text."""
    lines = path.read_text(encoding="utf-8").partition(text)[0].count("\n")
    return f"{path}:{lines + 1}"


def format_part_state(state: PartState) -> str:
    """A part's state as one line."""
    at = "" if state["at"] is None else f" at {state['at'] / 1e6:.3f} s"
    return f"[{state['state']}{at}] {state['message']}"
