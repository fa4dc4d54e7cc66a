"""Courses are read once, in the order of their folders."""

import shutil
from itertools import groupby
from pathlib import Path

import pytest

from courses import catalogue
from courses.catalogue.document import LessonError

CONTENT = Path(__file__).parents[1] / "content"


@pytest.fixture
def copy(tmp_path):
    return Path(shutil.copytree(CONTENT, tmp_path / "content"))


def test_a_course_has_the_lessons_that_exist_and_no_others():
    course = catalogue.read(CONTENT).course

    assert [[lesson.number for lesson in module.lessons] for module in course.modules] == [["0.1"], ["1.1"]]


def test_a_module_without_lessons_is_an_error(copy):
    (copy / "short-course" / "02-planned").mkdir()
    path = copy / "short-course" / "course.yaml"
    path.write_text(path.read_text() + "  - folder: 02-planned\n    title: Planned\n")

    with pytest.raises(LessonError, match="no lesson in 02-planned"):
        catalogue.read(copy)


def test_a_lesson_without_its_cluster_is_an_error(copy):
    (copy / "clusters" / "small.yaml").unlink()

    with pytest.raises(LessonError, match="small.yaml"):
        catalogue.read(copy)


def test_a_folder_that_course_yaml_does_not_name_is_an_error(copy):
    (copy / "short-course" / "09-forgotten").mkdir()

    with pytest.raises(LessonError, match="09-forgotten"):
        catalogue.read(copy)


def test_an_unknown_key_of_a_module_is_an_error_with_its_line(copy):
    path = copy / "short-course" / "course.yaml"
    written = path.read_text() + "    colour: red\n"
    path.write_text(written)

    with pytest.raises(LessonError, match="colour") as caught:
        catalogue.read(copy)

    assert caught.value.line == len(written.splitlines())


def test_the_course_of_the_site_can_be_read():
    assert catalogue.read(catalogue.CONTENT).lessons


def test_no_three_lessons_in_a_row_have_the_same_form():
    """The incidents are a module of their own, and differ by their causes."""
    lessons = catalogue.read(catalogue.CONTENT).lessons
    runs = [
        [each.number for each in run]
        for form, run in groupby(lessons, lambda each: each.form)
        if form != "incident"
    ]

    assert [run for run in runs if len(run) > 2] == []
