"""Gives the sandbox app the rights and pages that follow from classes and lessons."""

from courses import rights
from courses.classroom.help import copies
from courses.learning import reports
from courses.people import users


class CoursesPolicy:
    """Implements `SandboxPolicy`."""

    may_watch = staticmethod(rights.may_watch)
    right_in_copy = staticmethod(copies.right_in_copy)
    is_member = staticmethod(users.is_member)
    page_url = staticmethod(reports.lesson_url_of)
