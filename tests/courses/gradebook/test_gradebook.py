"""The gradebook: marks, the evidence for each cell, exports, and isolation of classes."""

import csv
from datetime import timedelta
from io import BytesIO, StringIO

import pytest
from django.utils import timezone
from openpyxl import load_workbook

from courses.classroom import classes
from courses.gradebook import assignments
from courses.gradebook.evidence import parts_of
from courses.gradebook.grades import ASSIGNED, BEGUN, REHEARSAL, gradebook_of
from courses.learning import progress
from courses.models import Assignment, ClassFault, FaultOutcome, LessonProgress, Prediction, TaskPass
from k8sarch.cluster import ClusterSpec
from k8sarch.sandbox.api import Position, get_or_create_for_lesson
from k8sarch.sandbox.models import BranchRecord, TapeLine

pytestmark = pytest.mark.django_db

AMARA = "a" * 32
SANDBOX = "12345678-0000-0000-0000-000000000000"


@pytest.fixture
def amara(room):
    return classes.join(owner=AMARA, code=room.join_code, nickname="=Amara()")


def complete_lesson(lesson) -> None:
    """Amara predicts, passes at 42.5 s, and answers wrongly once before rightly."""
    progress.commit_prediction(owner=AMARA, lesson=lesson, choice="The pods move.")
    Prediction.objects.update(
        measured={
            "choice": {
                "value": True,
                "begun": 1,
                "at": 41_000_000,
                "message": "worker-1 lost its power",
                "sandbox": SANDBOX,
                "attempt": 2,
                "branch": "B",
                "is_right": False,
            }
        }
    )
    progress.pass_task(
        owner=AMARA, lesson=lesson, task="cut-it", sandbox=SANDBOX, position=Position(2, "B", 42_500_000)
    )
    quiz = lesson.quizzes[0]
    wrong, right = (
        next(index for index, choice in enumerate(quiz.choices) if choice.is_right is is_right)
        for is_right in (False, True)
    )
    for choice in (wrong, right):
        progress.answer_quiz(owner=AMARA, lesson=lesson, quiz=quiz, choice=choice)


def test_a_cell_has_marks_time_and_attempts(room, amara, choice_lesson):
    complete_lesson(choice_lesson)
    progress.add_active_seconds(owner=AMARA, lesson=choice_lesson, seconds=1_440)

    book = gradebook_of(room)

    [row] = book.rows
    [cell] = row.cells
    assert cell.column.lesson is choice_lesson
    assert cell.marks == {"predicted", "checked", "explained"}
    assert (cell.mastered, cell.seconds_text, cell.tries) == (None, "24 min", 2)
    assert cell.message == "predicted, experiment checked, explained, 24 min, 2 answers"


def test_every_cell_has_evidence(room, amara, choice_lesson):
    complete_lesson(choice_lesson)
    book = gradebook_of(room)

    evidence = {part.kind: part for part in parts_of(AMARA, book.columns[0], book.records)}

    assert "“What happens to the pods?” Predicted: The pods move." in evidence["predicted"].message
    assert "History: worker-1 lost its power. It was: New pods replace them." in evidence["predicted"].message
    assert "The task “cut-it” was completed, according to the history" in evidence["checked"].message
    assert "Seen in sandbox 12345678, branch B, at 42.5 s of cluster time." in evidence["checked"].message
    assert (
        "Answered correctly on try 2: Four survive no more losses than three."
        in evidence["explained"].message
    )
    assert [fact.at for fact in evidence["checked"].facts] == [None, 42_500_000]
    assert evidence["mastered"].is_earned is False and evidence["mastered"].message == "Not started."


def test_evidence_mentions_instructor_commands(room, amara, choice_lesson):
    record = get_or_create_for_lesson(AMARA, choice_lesson.number, "x", ClusterSpec().plain())
    complete_lesson(choice_lesson)
    TaskPass.objects.update(sandbox=str(record.id))
    branch = BranchRecord.objects.create(sandbox=record, attempt=2, letter="B")
    lines = ("instructor kubectl get pods", "instructor fault power_off machine=worker-1")
    for index, line in enumerate(lines):
        TapeLine.objects.create(branch=branch, place=index, at=(39 + index) * 1_000_000, line=line)

    def page_text() -> str:
        book = gradebook_of(room)
        parts = {part.kind: part for part in parts_of(AMARA, book.columns[0], book.records)}
        return parts["checked"].message

    assert page_text().count("An instructor had acted") == 1
    assert "An instructor had acted on this cluster: branch B, at 40.0 s of cluster time." in page_text()
    TapeLine.objects.update(at=43_000_000)
    assert "An instructor" not in page_text(), "after the pass"


def test_evidence_mentions_class_fault_before_prediction(room, amara, choice_lesson):
    class_fault = ClassFault.objects.create(
        classroom=room, lesson=choice_lesson.number, lines=[], label="", at=1
    )
    member = room.memberships.get(learner=AMARA)
    FaultOutcome.objects.create(
        fault=class_fault, membership=member, sandbox=SANDBOX, state=FaultOutcome.DONE
    )
    complete_lesson(choice_lesson)
    book = gradebook_of(room)

    evidence = {part.kind: part for part in parts_of(AMARA, book.columns[0], book.records)}

    assert "Submitted after a fault for the whole class" in evidence["predicted"].message


def test_evidence_mentions_missing_work(room, amara, choice_lesson):
    progress.record_act(owner=AMARA, lesson=choice_lesson)
    book = gradebook_of(room)

    evidence = {part.kind: part.message for part in parts_of(AMARA, book.columns[0], book.records)}

    assert evidence["predicted"] == "Closed: the cluster was changed before a prediction was submitted."
    assert evidence["checked"].startswith("The task “cut-it” has not been completed")
    assert evidence["explained"] == "“Why three members and not four?” Not answered yet."


def test_late_work_is_flagged_and_earns_same_marks(room, amara, instructor, choice_lesson):
    complete_lesson(choice_lesson)
    Assignment.objects.create(
        classroom=room,
        lesson=choice_lesson.number,
        due=timezone.now() - timedelta(hours=3, seconds=9),
        by=instructor,
    )

    [row] = gradebook_of(room).rows

    assert row.cells[0].late == "3 h"
    assert row.marks == 3


def test_assigned_lessons_are_columns_before_anybody_began(room, amara, instructor, number_lesson):
    assignments.assign(classroom=room, lesson=number_lesson, due=None, by=instructor)

    book = gradebook_of(room)

    assert [column.lesson for column in book.columns] == [number_lesson]
    assert book.rows[0].cells[0].message == "not started"


def test_query_count_is_independent_of_class_size(room, choice_lesson, django_assert_max_num_queries):
    for number in range(40):
        owner = f"{number:032x}"
        classes.join(owner=owner, code=room.join_code, nickname=f"Learner {number}")
        progress.open_lesson(owner=owner, lesson=choice_lesson)

    with django_assert_max_num_queries(12):
        assert len(gradebook_of(room).rows) == 40


def test_the_learners_of_a_rehearsal_have_a_gradebook_of_their_own(room, amara, signed_in, choice_lesson):
    progress.open_lesson(owner=AMARA, lesson=choice_lesson)
    room.memberships.update(is_rehearsal=True)

    assert gradebook_of(room, ASSIGNED).rows == gradebook_of(room, BEGUN).rows == ()
    assert [row.membership.learner_id for row in gradebook_of(room).rows] == [AMARA]  # nobody else has come

    classes.join(owner="b" * 32, code=room.join_code, nickname="Birk")

    assert [row.membership.nickname for row in gradebook_of(room).rows] == ["Birk"]
    assert [row.membership.learner_id for row in gradebook_of(room, REHEARSAL).rows] == [AMARA]
    assert "?which=rehearsal" in signed_in.get(f"/teach/classes/{room.pk}/gradebook/").content.decode()


def test_the_page_shows_the_chosen_cell(room, amara, signed_in, choice_lesson):
    complete_lesson(choice_lesson)
    url = f"/teach/classes/{room.pk}/gradebook/?learner={AMARA}&lesson={choice_lesson.number}"

    page = signed_in.get(url).content.decode()
    part = signed_in.get(url, headers={"HX-Request": "true"}).content.decode()

    assert "at 42.5 s of cluster time" in page and "<html" in page
    assert "at 42.5 s of cluster time" in part and "<html" not in part
    assert "=Amara()" in page


def test_csv_has_a_row_a_learner_and_lesson_and_no_formula(room, amara, signed_in, choice_lesson):
    complete_lesson(choice_lesson)

    response = signed_in.get(f"/teach/classes/{room.pk}/gradebook.csv")

    assert response["Content-Type"] == "text/csv; charset=utf-8"
    assert response["Content-Disposition"].startswith('attachment; filename="gradebook-monday-course-')
    headings, row = list(csv.reader(StringIO(response.content.decode("utf-8-sig"), newline="")))
    found = dict(zip(headings, row, strict=True))
    assert found["Learner"] == "'=Amara()"
    assert found["Lesson"] == "0.1 One choice"
    assert (found["predicted"], found["experiment checked"], found["explained"]) == ("yes", "yes", "yes")
    assert "at 42.5 s of cluster time" in found["experiment checked: details"]


def test_xlsx_has_same_rows_with_text_cells(room, amara, signed_in, choice_lesson):
    complete_lesson(choice_lesson)

    response = signed_in.get(f"/teach/classes/{room.pk}/gradebook.xlsx")

    summary, details = load_workbook(BytesIO(response.content)).worksheets
    assert [cell.value for cell in summary[2]] == ["'=Amara()", 3, False, 3, 3, 0]
    assert details["A2"].data_type == "s"
    assert "at 42.5 s of cluster time" in details["O2"].value


def test_another_class_and_its_files_are_not_found(other_room, signed_in):
    for page in ("gradebook/", "gradebook.csv", "gradebook.xlsx", "assignments/"):
        assert signed_in.get(f"/teach/classes/{other_room.pk}/{page}").status_code == 404


def test_learners_of_other_classes_are_not_listed(room, other_room, amara, choice_lesson):
    classes.join(owner="b" * 32, code=other_room.join_code, nickname="Birk")
    progress.open_lesson(owner="b" * 32, lesson=choice_lesson)

    assert [row.membership.learner_id for row in gradebook_of(room).rows] == [AMARA]
    assert LessonProgress.objects.count() == 1
