"""The notes for instructors say which fault of the lesson they can cause for everybody."""

import pytest

from courses.classroom.faults.forms import fault_buttons

pytestmark = pytest.mark.django_db


def test_the_notes_name_the_fault_for_the_whole_class(signed_in, choice_lesson):
    [fault] = fault_buttons(choice_lesson)

    assert f"<b>{fault.message}</b>" in signed_in.get("/lessons/first/one-choice/notes/").content.decode()
