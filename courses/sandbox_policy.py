"""Gives the sandbox app the rights and pages that follow from classes and lessons."""

from functools import cache
from uuid import UUID

from django.contrib.auth.models import AnonymousUser, User

from courses import catalogue, rights
from courses.catalogue import glossary
from courses.exams import replays
from courses.identity import users
from courses.learning import reports
from courses.models import Lecture
from courses.practice import attempts, devices
from k8sarch.sandbox.models import SandboxRecord
from k8sarch.sandbox.protocol.requests import Right
from k8sarch.sandbox.web.rights import TRAVEL, WATCH


class CoursesPolicy:
    """Implements `SandboxPolicy`."""

    may_watch = staticmethod(rights.may_watch)
    is_member = staticmethod(users.is_member)
    command_refusal = staticmethod(attempts.command_refusal)
    export_refusal = staticmethod(attempts.export_refusal)
    device_refusal = staticmethod(devices.find_sandbox_refusal)

    @staticmethod
    def right_in_copy(*, user: User | AnonymousUser, sandbox_id: UUID) -> Right | None:
        """What `user` may do in the replay of an exam, or in the cluster of a lecture outside its console."""
        if replays.select_opened_by(user).filter(sandbox=sandbox_id).exists():
            return TRAVEL
        lecture = Lecture.objects.filter(sandbox=sandbox_id, classroom__in=rights.taught_by(user)).first()
        if lecture is None:
            return None
        return TRAVEL if lecture.ended_at else WATCH

    @staticmethod
    def is_hidden_from(record: SandboxRecord, user: User | AnonymousUser) -> bool:
        """Only the team of its class sees an exam. An assistant of another class may be writing it too."""
        class_id = attempts.find_exam_class_id(record)
        return class_id is not None and not rights.taught_by(user).filter(pk=class_id).exists()

    @staticmethod
    def page_url(record: SandboxRecord) -> str:
        return attempts.url_of(record) if record.kind == record.EXERCISE else reports.lesson_url_of(record)

    @staticmethod
    def find_lesson(number: str) -> tuple[str, str] | None:
        lesson = catalogue.current().numbered(number)
        return (lesson.title, lesson.url) if lesson else None

    @staticmethod
    def define_term(term: str) -> str:
        return _read_definitions().get(term, "")


@cache
def _read_definitions() -> dict[str, str]:
    """Read the glossary that comes with the site, because an instructor's own lessons may have none."""
    words = glossary.read(catalogue.CONTENT / "glossary.yaml")
    return {word.term: word.message for word in (*words.terms, *words.everyday)}
