"""The gradebook: marks, the evidence for each cell, exports, and isolation of classes."""

import csv
from datetime import timedelta
from io import BytesIO, StringIO

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.utils import timezone
from openpyxl import load_workbook

from courses.classroom import classes, pace
from courses.gradebook.evidence import parts_of
from courses.gradebook.grades import ASSIGNED, BEGUN, REHEARSAL, gradebook_of
from courses.gradebook.records import load_records
from courses.learning import progress
from courses.models import (
    Assignment,
    ClassFault,
    ClassSession,
    FaultOutcome,
    LessonProgress,
    Prediction,
    QuizAnswer,
    ScoreChange,
    TaskPass,
)
from courses.term.assignments import assign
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
        is_right=False,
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
        },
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


def test_every_cell_has_evidence(room, amara, choice_lesson):
    complete_lesson(choice_lesson)

    evidence = {part.kind: part for part in parts_of(AMARA, choice_lesson, load_records([AMARA]))}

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
        TapeLine.objects.create(branch=branch, index=index, at=(39 + index) * 1_000_000, line=line)

    def page_text() -> str:
        parts = {part.kind: part for part in parts_of(AMARA, choice_lesson, load_records([AMARA]))}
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

    evidence = {part.kind: part for part in parts_of(AMARA, choice_lesson, load_records([AMARA]))}

    assert "Submitted after a fault for the whole class" in evidence["predicted"].message


def test_evidence_mentions_missing_work(room, amara, choice_lesson):
    progress.record_act(owner=AMARA, lesson=choice_lesson)

    evidence = {part.kind: part.message for part in parts_of(AMARA, choice_lesson, load_records([AMARA]))}

    assert evidence["predicted"] == "Closed: the cluster was changed before a prediction was submitted."
    assert evidence["checked"].startswith("The task “cut-it” has not been completed")
    assert evidence["explained"] == "“Why three members and not four?” Not answered yet."


def columns_of(room, *which, **filters) -> list[str]:
    return [each.lesson for each in gradebook_of(room, *which, **filters).scores.assignments]


def names_in(room, *which, **filters) -> list[str]:
    return [each.display_name for each in gradebook_of(room, *which, **filters).scores.memberships]


def rows_of(response) -> list[dict[str, str]]:
    return list(csv.DictReader(StringIO(response.content.decode("utf-8-sig"), newline="")))


@pytest.fixture
def graded(room, amara, choice_lesson):
    """Amara has 6.5 of 10 points."""
    complete_lesson(choice_lesson)
    room.memberships.update(student_number="007123", email="+amara@school.example", group="@A")
    return assign(classroom=room, by=None, lesson=choice_lesson.number)


def test_a_lesson_taught_in_class_stays_beside_the_homework(
    room, amara, signed_in, choice_lesson, number_lesson
):
    complete_lesson(choice_lesson)
    assign(classroom=room, by=None, lesson=number_lesson.number)
    assert columns_of(room) == ["1.1"] and columns_of(room, BEGUN) == ["1.1", "0.1"]

    ClassSession.objects.create(classroom=room)
    pace.choose_lesson(classroom=room, lesson=choice_lesson)
    pace.choose_lesson(classroom=room, lesson=None)

    assert columns_of(room) == ["1.1", "0.1"]
    [row] = rows_of(signed_in.get(f"/teach/classes/{room.pk}/gradebook.csv"))
    assert row["0.1 One choice: Correctness (%)"] == "50.0"


def test_totals_count_missing_work_only_after_the_deadline(room, graded, signed_in):
    classes.join(owner="b" * 32, code=room.join_code, nickname="Birk")

    def totals() -> str:
        return signed_in.get(f"/teach/classes/{room.pk}/gradebook/").text.partition("<tfoot>")[2]

    assert "6.5" in totals() and "1 finished" in totals()
    Assignment.objects.update(due_at=timezone.now())
    assert "3.25" in totals()


def test_filters_choose_rows_and_columns(room, graded, signed_in):
    classes.join(owner="b" * 32, code=room.join_code, nickname="Birk")
    week = room.weeks.create(title="Nodes")
    assign(classroom=room, by=None, lesson="1.1", week=week)

    assert columns_of(room, week=week.pk) == ["1.1"]
    assert names_in(room, search="bIR") == ["Birk"]
    assert names_in(room, search="7123") == names_in(room, group="@A") == ["+amara@school.example"]
    page = signed_in.get(f'/teach/classes/{room.pk}/gradebook/?week=x&learner={"9" * 30}&group=%00&show="><b')
    assert "Birk" in page.text and '"><b&' not in page.text


@pytest.mark.parametrize("page", ["/", ".csv", ".xlsx", "-details.csv"])
def test_query_count_is_independent_of_class_size(room, graded, signed_in, number_lesson, page):
    def count() -> int:
        with CaptureQueriesContext(connection) as queries:
            assert signed_in.get(f"/teach/classes/{room.pk}/gradebook{page}").status_code == 200
        return len(queries)

    classes.join(owner="f" * 32, code=room.join_code, nickname="Bo")  # a single learner needs fewer queries
    count()  # fills the caches
    with_two = count()
    assign(classroom=room, by=None, lesson=number_lesson.number, week=room.weeks.create(title="Nodes"))
    for number in range(10):
        member = classes.join(owner=f"{number:032x}", code=room.join_code, nickname=f"Learner {number}")
        progress.open_lesson(owner=member.learner_id, lesson=number_lesson)
        ScoreChange.objects.create(membership=member, assignment=graded, points=1)

    assert count() == with_two


def test_the_learners_of_a_rehearsal_have_a_gradebook_of_their_own(room, amara, signed_in, choice_lesson):
    progress.open_lesson(owner=AMARA, lesson=choice_lesson)
    room.memberships.update(is_rehearsal=True)

    assert names_in(room, ASSIGNED) == names_in(room, BEGUN) == []
    assert names_in(room) == ["=Amara()"]  # nobody else has come

    classes.join(owner="b" * 32, code=room.join_code, nickname="Birk")

    assert names_in(room) == ["Birk"]
    assert names_in(room, REHEARSAL) == ["=Amara()"]
    assert "?which=rehearsal" in signed_in.get(f"/teach/classes/{room.pk}/gradebook/").content.decode()


def test_the_page_shows_the_chosen_cell(room, amara, signed_in, choice_lesson):
    complete_lesson(choice_lesson)
    progress.add_active_seconds(owner=AMARA, lesson=choice_lesson, seconds=1_440)
    url = f"/teach/classes/{room.pk}/gradebook/?learner={amara.pk}&column={choice_lesson.number}"

    page = signed_in.get(url).content.decode()
    part = signed_in.get(url, headers={"HX-Request": "true"}).content.decode()

    assert "at 42.5 s of cluster time" in page and "<html" in page
    assert "at 42.5 s of cluster time" in part and "<html" not in part
    assert "=Amara()" in page and "100% done, 50% right" in page
    assert "24 min active" in part and "Answers given: 2." in part


def test_csv_identifies_the_learner_and_has_no_formula(room, graded, signed_in):
    room.memberships.update(name="=Amara()")

    response = signed_in.get(f"/teach/classes/{room.pk}/gradebook.csv")

    assert response["Content-Type"] == "text/csv; charset=utf-8"
    assert response["Content-Disposition"].startswith('attachment; filename="gradebook-monday-course-')
    [row] = rows_of(response)
    assert list(row.values())[:4] == ["'=Amara()", "007123", "'+amara@school.example", "'@A"]
    assert row["Points"] == row["0.1 One choice (10)"] == "6.5"
    assert (row["Participation (%)"], row["Correctness (%)"]) == ("100.0", "50.0")


def test_details_have_the_evidence_and_the_delay(room, graded, signed_in):
    Assignment.objects.update(
        due_at=QuizAnswer.objects.get().answered_at - timedelta(hours=3), late_penalty=10
    )

    [found] = rows_of(signed_in.get(f"/teach/classes/{room.pk}/gradebook-details.csv"))

    assert (found["Assignment"], found["Late by"], found["Points"]) == ("0.1 One choice", "3 h", "5.85")
    assert (found["predicted"], found["experiment checked"], found["explained"]) == ("yes", "yes", "yes")
    assert "at 42.5 s of cluster time" in found["experiment checked: details"]


def test_xlsx_has_each_figure_and_the_changes(room, amara, graded, signed_in):
    ScoreChange.objects.create(membership=amara, assignment=graded, points=9, reason="=1+1", author="ines")

    response = signed_in.get(f"/teach/classes/{room.pk}/gradebook.xlsx")

    sheets = load_workbook(BytesIO(response.content)).worksheets
    assert [sheet[2][-1].value for sheet in sheets] == [9, 100, 50, "'=1+1"]
    assert {(sheet["B2"].value, sheet["B2"].data_type) for sheet in sheets} == {("007123", "s")}


def test_another_class_and_its_files_are_not_found(other_room, signed_in):
    for page in ("gradebook/", "gradebook.csv", "gradebook.xlsx", "term/"):
        assert signed_in.get(f"/teach/classes/{other_room.pk}/{page}").status_code == 404


def test_learners_of_other_classes_are_not_listed(room, other_room, amara, choice_lesson):
    classes.join(owner="b" * 32, code=other_room.join_code, nickname="Birk")
    progress.open_lesson(owner="b" * 32, lesson=choice_lesson)

    assert names_in(room) == ["=Amara()"]
    assert LessonProgress.objects.count() == 1
