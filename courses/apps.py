"""The Django app, and a system check that reads every lesson."""

from django.apps import AppConfig
from django.core.checks import CheckMessage, Error, register


class CoursesConfig(AppConfig):
    name = "courses"

    def ready(self) -> None:
        from courses.classroom import receivers  # noqa: F401
        from courses.classroom.faults import class_faults
        from courses.exams import sittings  # noqa: F401
        from courses.rehearsal import console_parts  # noqa: F401
        from courses.sandbox_policy import CoursesPolicy
        from courses.shards import resolve_shard
        from k8sarch.sandbox import api as sandboxes
        from k8sarch.sharding.resolver import register_resolver

        register(lessons_can_be_read)
        register_resolver(resolve_shard)
        sandboxes.register_policy(CoursesPolicy())
        sandboxes.on_fault_outcome(class_faults.record_outcomes)


def lessons_can_be_read(**kwargs: object) -> list[CheckMessage]:
    """Make `manage.py check` report the file and line of an invalid lesson."""
    from courses import catalogue
    from courses.catalogue.document import LessonError

    try:
        catalogue.current()
    except LessonError as error:
        return [Error(str(error), id="courses.E001")]
    return []
