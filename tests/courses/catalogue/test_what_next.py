"""The page "What next" compares the course with exams. A course can do without it."""

import shutil

import pytest
from django.test import Client

from courses import catalogue
from courses.catalogue.document import LessonError
from tests.courses.conftest import CONTENT

pytestmark = pytest.mark.django_db


def test_page_lists_lessons_and_gaps_of_each_topic():
    text = Client().get("/what-next/").content.decode()

    assert "1 of 3 topics are in the course, 1 more in part" in text
    assert 'href="/lessons/first/one-choice/"' in text
    assert "Left to learn: Find the switch." in text
    assert "Buy a machine." in text
    assert 'href="/what-next/"' in Client().get("/lessons/").content.decode()


def test_a_course_without_the_file_has_no_page_and_no_link(settings, tmp_path):
    settings.LESSON_CONTENT = shutil.copytree(CONTENT, tmp_path / "content")
    (settings.LESSON_CONTENT / "short-course/what-next.yaml").unlink()

    assert Client().get("/what-next/").status_code == 404
    assert "/what-next/" not in Client().get("/lessons/").content.decode()


def test_a_lesson_that_does_not_exist_is_an_error_with_its_line(tmp_path):
    copy = shutil.copytree(CONTENT, tmp_path / "content")
    path = copy / "short-course/what-next.yaml"
    path.write_text(path.read_text().replace('lessons: ["1.1"]', 'lessons: ["9.9"]'))

    with pytest.raises(LessonError, match=r"what-next\.yaml:10: there is no lesson 9\.9"):
        catalogue.read(copy)


def test_a_project_without_a_description_is_an_error_with_its_line(tmp_path):
    copy = shutil.copytree(CONTENT, tmp_path / "content")
    path = copy / "short-course/what-next.yaml"
    written = path.read_text() + "  - title: Find the switch\n"
    path.write_text(written)

    with pytest.raises(LessonError, match="'about' is missing") as caught:
        catalogue.read(copy)

    assert caught.value.line == len(written.splitlines())
