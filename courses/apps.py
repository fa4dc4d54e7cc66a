"""The Django app, its periodic jobs, and a system check that reads every lesson."""

from django.apps import AppConfig
from django.core.checks import CheckMessage, Error, register

from k8sarch.site.background import every, server_started


class CoursesConfig(AppConfig):
    name = "courses"

    def ready(self) -> None:
        from courses.classroom import receivers  # noqa: F401
        from courses.exams import sittings  # noqa: F401
        from courses.rehearsal import rehearsals  # noqa: F401
        from courses.sandbox_policy import CoursesPolicy
        from courses.shards import resolve_shard
        from k8sarch.sandbox import api as sandboxes
        from k8sarch.sharding.resolver import register_resolver

        register(lessons_can_be_read)
        register_resolver(resolve_shard)
        sandboxes.register_policy(CoursesPolicy())
        server_started.connect(start_periodic_jobs)


def start_periodic_jobs(**kwargs: object) -> None:
    """Start the work that no request starts. Every process looks for it in the database."""
    from courses import preview
    from courses.accounts import retention
    from courses.classroom import live
    from courses.classroom.lectures import credits
    from courses.classroom.sessions import sessions
    from courses.exams import background as exams
    from courses.gradebook import summaries
    from courses.lti import worker as lms
    from courses.practice import clocks

    every(clocks.EXAM_CLOCK_SECONDS, clocks.check_all)
    every(exams.EXAM_CHECK_SECONDS, exams.prepare_all)
    every(exams.EXAM_CHECK_SECONDS, exams.collect_all)
    every(exams.EXAM_CHECK_SECONDS, exams.judge_all)
    every(exams.EXAM_CHECK_SECONDS, exams.prove_all)
    every(credits.CREDIT_CHECK_SECONDS, credits.give_due)
    every(sessions.SESSION_CHECK_SECONDS, live.end_abandoned)
    every(summaries.SUMMARY_CHECK_SECONDS, summaries.refresh_all)
    every(lms.LMS_CHECK_SECONDS, lms.start_deliveries)
    every(retention.VISITOR_CHECK_SECONDS, retention.remove_idle_visitors)
    every(retention.VISITOR_CHECK_SECONDS, retention.remove_surplus_visitors)
    every(retention.VISITOR_CHECK_SECONDS, retention.remove_surplus_failures)
    if preview.preview is not None:
        every(preview.POLL_PERIOD, preview.preview.look)


def lessons_can_be_read(**kwargs: object) -> list[CheckMessage]:
    """Make `manage.py check` report the file and line of an invalid lesson."""
    from courses import catalogue
    from courses.catalogue.document import LessonError

    try:
        catalogue.current()
    except LessonError as error:
        return [Error(str(error), id="courses.E001")]
    return []
