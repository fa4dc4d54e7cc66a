"""What `bench exam` reads and writes in the database of its site. This runs in a process of its own."""

from time import sleep
from typing import Any

from django.contrib.auth.models import User

from courses.catalogue import exercises
from courses.classroom import classes
from courses.exams import submissions, variants
from courses.models import ClassExam, Sitting, Submission
from courses.term import assignments
from k8sarch.cluster import release
from k8sarch.explain.script import Execute, find_typed_text, parse_script


def create_exam(pool_size: int, tasks: int) -> dict[str, Any]:
    """Create a class with an open exam. Its variants count as proved: the tests prove these exercises."""
    instructor = User.objects.get()
    classroom = classes.create(instructor=instructor, name="Exam")
    candidates = [exercise for exercise in exercises.practice().values() if is_typed(exercise)]
    pool = candidates[:: max(1, len(candidates) // pool_size)][:pool_size]
    proof = {"problem": "", "releases": [release()]}
    exam = ClassExam.objects.create(
        assignment=assignments.assign(classroom=classroom, by=instructor, title="Final", points=100),
        pool={exercise.slug: 0 for exercise in pool},
        tasks=tasks,
        secret="bench",
        proofs={
            exercise.slug: dict.fromkeys(variants.distinct_numbers(exercise), proof) for exercise in pool
        },
        proved_under=release(),
    )
    return {"url": exam.url, "code": classroom.join_code, "shard": f"class/{classroom.pk}"}


def is_typed(exercise: exercises.Exercise) -> bool:
    """Whether its repairs need only the terminal, and no look at the cluster."""
    all_variants = map(exercise.variant, variants.distinct_numbers(exercise))
    steps = parse_script(
        [line for variant in all_variants for line in (*variant.solution, *variant.wrong)], awaits=True
    )
    commands = [step for step in steps if isinstance(step, Execute)]
    return all(find_typed_text(step.line) and not step.depends_on_cluster for step in commands)


def read_sittings() -> dict[str, dict[str, Any]]:
    """Wait for all verdicts, return the sittings by their URLs, and delete them. The learners then get the
    same tasks again."""
    while Sitting.objects.filter(share=None).exists():
        sleep(1)
    records = {
        sitting.url: {
            "seconds_added": sitting.time_added.total_seconds(),
            "verdicts": [
                [attempt.exercise, attempt.variant, attempt.result["outcomes"], "failure" in attempt.result]
                for attempt in sitting.attempts.order_by("pk")
            ],
            "passed": sum(attempt.is_passed for attempt in sitting.attempts.all()),
            "commands": [
                line
                for submission in Submission.objects.filter(attempt__exam=sitting)
                for _at, line in submissions.tape_of(submission).lines
            ],
        }
        for sitting in Sitting.objects.all()
    }
    Sitting.objects.all().delete()
    return records
