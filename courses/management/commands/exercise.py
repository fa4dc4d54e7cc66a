"""`manage.py exercise`: check or play the files of exercises."""

import gc
import sys
from pathlib import Path

from django.core.management.base import BaseCommand, CommandError, CommandParser

from courses.catalogue import exercises, prose, yaml_text
from courses.catalogue.exercises import Exercise
from courses.catalogue.proofs import find_problems
from courses.catalogue.variant import Variant
from k8sarch.sandbox import api as sandboxes
from k8sarch.sandbox.checks.headless import HeadlessCluster


class Command(BaseCommand):
    help = (
        "check: prove that the solutions pass, and that doing nothing, the wrong repair and the shortcuts "
        "fail. "
        "play: print the setup, one way through the exercise, and the probes. "
        "blind: print the goal, and judge the commands on the standard input: a YAML list, or one for each "
        "slug."
    )
    requires_system_checks = ()

    def add_arguments(self, parser: CommandParser) -> None:
        parser.add_argument("action", choices=["check", "play", "blind"])
        parser.add_argument("files", nargs="+", type=Path, metavar="FILE")
        parser.add_argument("--variant", type=int, action="append", help="can be repeated")
        parser.add_argument("--way", choices=["solution", "another", "wrong", "nothing"], default="solution")

    def handle(
        self, *, action: str, files: list[Path], variant: list[int] | None, way: str, **options: object
    ) -> None:
        gc.set_threshold(*sandboxes.GC_THRESHOLDS)
        commands = yaml_text.read(sys.stdin.read()) if action == "blind" and not sys.stdin.isatty() else ()
        problems = []
        for path in files:
            try:
                exercise = exercise_in(path)
                for current_variant in map(
                    exercise.variant, variant or (exercise.samples if action == "check" else [0])
                ):
                    name = f"{path.stem}, variant {current_variant.number}"
                    self.stdout.write(self.style.MIGRATE_HEADING(name))
                    if action == "check":
                        problems += [f"{name}: {problem}" for problem in find_problems(current_variant)]
                    elif action == "play":
                        self.play(current_variant, getattr(current_variant, way, ()), is_blind=False)
                    else:
                        lines = commands.get(path.stem, ()) if isinstance(commands, dict) else commands
                        self.play(current_variant, lines, is_blind=True)
            except (ValueError, OSError) as error:
                problems.append(str(error))
        if problems:
            raise CommandError("\n".join(problems))

    def play(self, variant: Variant, lines: tuple[str, ...], *, is_blind: bool) -> None:
        self.stdout.write(variant.goal)
        if is_blind and not lines:
            return
        headless = HeadlessCluster.prepare(variant.spec)
        if not is_blind:
            self.print_terminal("Setup", headless, since=0)
        setup_count = len(headless.printed)
        headless.play(lines)
        self.print_terminal("Commands", headless, since=setup_count)
        command_count = len(headless.printed)
        assessment = headless.assess(variant.criteria)
        if not is_blind:
            self.print_terminal("Probes", headless, since=command_count)
        for description, is_met in assessment.results:
            self.stdout.write(f"[{'x' if is_met else ' '}] {description}")
        self.stdout.write(f"{'Passed' if assessment.is_passed else 'Failed'}: {assessment.message}")

    def print_terminal(self, title: str, headless: HeadlessCluster, since: int) -> None:
        """Print the first line and the output of each command, from the index `since` on."""
        self.stdout.write(self.style.MIGRATE_LABEL(f"--- {title}, until {headless.cluster.now / 1e6:.0f} s"))
        for fact in headless.printed[since:]:
            first_line = fact.line.removeprefix("(\n").partition("\n")[0]
            self.stdout.write(f"$ {first_line}\n{fact.text}")


def exercise_in(path: Path) -> Exercise:
    """Read the file of an exercise, or the exercise of a lesson. Raises LessonError."""
    for token in prose.MARKDOWN.parse(path.read_text(encoding="utf-8")) if path.suffix == ".md" else ():
        if token.info.startswith("exercise") and token.map:
            return exercises.parse(token.content, path.stem, path, token.map[0] + 1)
    return exercises.read(path)
