"""The gradebook: marks, the evidence for each cell, exports, and isolation of classes."""

import csv
from datetime import timedelta
from io import BytesIO, StringIO

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.utils import timezone
from openpyxl import load_workbook

from courses.classroom import classes, live, roster
from courses.gradebook.evidence import parts_of
from courses.gradebook.export import EXPORT_BATCH_SIZE
from courses.gradebook.grades import load_gradebook
from courses.gradebook.records import load_records
from courses.gradebook.table import GRADEBOOK_PAGE_SIZE
from courses.learning import progress
from courses.models import (
    Assignment,
    ClassFault,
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
    class_fault = ClassFault.objects.create(classroom=room, lesson=choice_lesson.number, lines=[], label="")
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

    assert evidence["predicted"].startswith("Closed: the experiment began")
    assert evidence["checked"].startswith("The task “cut-it” has not been completed")
    assert evidence["explained"] == "“Why three members and not four?” Not answered yet."


def columns_of(room) -> list[str]:
    return [assignment.lesson for assignment in load_gradebook(room).assignments]


def names_in(room, **filters) -> list[str]:
    return [member.display_name for member in load_gradebook(room, **filters).memberships]


def open_table(client, room, **query):
    return client.get(f"/teach/classes/{room.pk}/gradebook/", query).context["table"]


def rows_of(response) -> list[dict[str, str]]:
    return list(csv.DictReader(StringIO(response.getvalue().decode("utf-8-sig"), newline="")))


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
    assert columns_of(room) == ["1.1"]

    live.teach(classroom=room, lesson=choice_lesson, is_lecture=False)
    live.end(classroom=room)

    assert columns_of(room) == ["1.1", "0.1"]
    [row] = rows_of(signed_in.get(f"/teach/classes/{room.pk}/gradebook.csv"))
    assert row["0.1 One choice: Correctness (%)"] == "66.7"


def test_totals_count_missing_work_only_after_the_deadline(room, graded, signed_in):
    classes.join(owner="b" * 32, code=room.join_code, nickname="Birk")

    def totals() -> str:
        return signed_in.get(f"/teach/classes/{room.pk}/gradebook/").text.partition("<tfoot>")[2]

    assert "7.67" in totals()
    Assignment.objects.update(due_at=timezone.now())
    assert "3.83" in totals()


def test_search_and_group_choose_the_rows(room, graded, signed_in):
    classes.join(owner="b" * 32, code=room.join_code, nickname="Birk")

    assert names_in(room, search="bIR") == ["Birk"]
    assert names_in(room, search="7123") == ["+amara@school.example"]
    assert len(open_table(signed_in, room, group="@A").rows) == 1
    assert len(rows_of(signed_in.get(f"/teach/classes/{room.pk}/gradebook.csv"))) == 1


def test_invalid_parameters_are_ignored(room, graded, signed_in):
    query = f'week=x&learner={"9" * 30}&group=%00&sort="><b&page=99&column=final'

    page = signed_in.get(f"/teach/classes/{room.pk}/gradebook/?{query}")

    assert "+amara@school.example" in page.text and '"><b&' not in page.text


def test_only_the_current_week_and_exams_are_unfolded(room, amara, signed_in):
    for number, lesson in enumerate(("0.1", "1.1"), 1):
        starts_at = timezone.now() - timedelta(weeks=2 - number)
        week = room.weeks.create(title="Nodes", number=number, starts_at=starts_at)
        assign(classroom=room, by=None, lesson=lesson, week=week)
    first_week = room.weeks.first()
    exam = assign(classroom=room, by=None, title="Midterm", week=first_week)

    def list_keys(**query) -> list[str]:
        return [column.key for column in open_table(signed_in, room, **query).columns]

    assert list_keys() == [f"w{first_week.pk}", str(exam.pk), "1.1"]
    assert list_keys(week=f"w{first_week.pk}") == ["0.1", str(exam.pk), f"w{week.pk}"]
    assert list_keys(learner=amara.pk, column="0.1")[0] == "0.1"


@pytest.mark.parametrize(
    ("sort", "initials"),
    [("", "ZÉN"), ("-last", "NÉZ"), ("first", "NÉZ"), ("final", "NZÉ"), ("-0.1", "ZNÉ")],
)
def test_rows_are_sorted_with_missing_scores_last(room, signed_in, sort, initials):
    assignment = assign(classroom=room, by=None, lesson="0.1")
    entries = [roster.Entry(name) for name in ("Novak, Bo", "Émile Åkesson", "Zoe Adams")]
    members = roster.update(classroom=room, entries=entries)
    for member, points in ((members[0], 2), (members[2], 9)):
        ScoreChange.objects.create(membership=member, assignment=assignment, points=points)

    rows = open_table(signed_in, room, sort=sort).rows

    assert "".join(row.membership.name[0] for row in rows) == initials


def test_pages_share_one_distribution_and_follow_the_selected_learner(room, graded, signed_in):
    entries = [roster.Entry(f"Learner Z{number:02}") for number in range(GRADEBOOK_PAGE_SIZE)]
    last = roster.update(classroom=room, entries=entries)[-1]
    ScoreChange.objects.create(membership=last, assignment=graded, points=10)

    table = open_table(signed_in, room, learner=last.pk, column="0.1")

    assert [row.membership for row in table.rows] == [last]
    assert {bar.low: bar.learners for bar in table.list_bars() if bar.learners} == {70: 1, 90: 1}


@pytest.mark.parametrize("page", ["/", ".csv", ".xlsx", "-details.csv"])
def test_query_count_is_independent_of_class_size(room, graded, signed_in, number_lesson, page):
    def count() -> int:
        with CaptureQueriesContext(connection) as queries:
            assert signed_in.get(f"/teach/classes/{room.pk}/gradebook{page}").getvalue()
        return len(queries)

    classes.join(owner="f" * 32, code=room.join_code, nickname="Bo")  # a single learner needs fewer queries
    count()  # fills the caches
    with_two = count()
    assign(classroom=room, by=None, lesson=number_lesson.number, week=room.weeks.create(title="Nodes"))
    for number in range(EXPORT_BATCH_SIZE - 2):
        member = classes.join(owner=f"{number:032x}", code=room.join_code, nickname=f"Learner {number}")
        progress.open_lesson(owner=member.learner_id, lesson=number_lesson)
        ScoreChange.objects.create(membership=member, assignment=graded, points=1)

    assert count() == with_two


def test_simulated_learners_are_listed_until_somebody_else_comes(room, amara):
    room.memberships.update(is_rehearsal=True)
    assert names_in(room) == ["=Amara()"]

    classes.join(owner="b" * 32, code=room.join_code, nickname="Birk")

    assert names_in(room) == ["Birk"]


def test_the_page_shows_the_chosen_cell(room, amara, signed_in, choice_lesson):
    complete_lesson(choice_lesson)
    progress.add_active_seconds(owner=AMARA, lesson=choice_lesson, seconds=1_440)
    url = f"/teach/classes/{room.pk}/gradebook/?learner={amara.pk}&column={choice_lesson.number}"

    page = signed_in.get(url).content.decode()
    part = signed_in.get(url, headers={"HX-Request": "true"}).content.decode()

    assert "at 42.5 s of cluster time" in page and "<html" in page
    assert "at 42.5 s of cluster time" in part and "<html" not in part
    assert "=Amara()" in page and "100% done, 67% right" in page
    assert "24 min active" in part and "Answers given: 2." in part


def test_csv_identifies_the_learner_and_has_no_formula(room, graded, signed_in):
    room.memberships.update(name="=Amara()")

    response = signed_in.get(f"/teach/classes/{room.pk}/gradebook.csv")

    assert response["Content-Type"] == "text/csv; charset=utf-8"
    assert response["Content-Disposition"].startswith('attachment; filename="gradebook-monday-course-')
    [row] = rows_of(response)
    assert list(row.values())[:4] == ["'=Amara()", "007123", "'+amara@school.example", "'@A"]
    assert row["Points"] == row["0.1 One choice (10)"] == "7.67"
    assert (row["Participation (%)"], row["Correctness (%)"]) == ("100.0", "66.7")


def test_details_have_the_evidence_and_the_delay(room, graded, signed_in):
    Assignment.objects.update(
        due_at=QuizAnswer.objects.get().answered_at - timedelta(hours=3), late_penalty=10
    )

    [found] = rows_of(signed_in.get(f"/teach/classes/{room.pk}/gradebook-details.csv"))

    assert (found["Assignment"], found["Late by"], found["Points"]) == ("0.1 One choice", "3 h", "6.9")
    assert (found["predicted"], found["experiment checked"], found["explained"]) == ("yes", "yes", "yes")
    assert "at 42.5 s of cluster time" in found["experiment checked: details"]


def test_xlsx_has_each_figure_and_the_changes(room, amara, graded, signed_in):
    ScoreChange.objects.create(membership=amara, assignment=graded, points=9, reason="=1+1", author="ines")

    response = signed_in.get(f"/teach/classes/{room.pk}/gradebook.xlsx")

    sheets = load_workbook(BytesIO(response.content)).worksheets
    assert [sheet[2][-1].value for sheet in sheets] == [9, 100, 66.7, "'=1+1"]
    assert {(sheet["B2"].value, sheet["B2"].data_type) for sheet in sheets} == {("007123", "s")}


def test_another_class_and_its_files_are_not_found(other_room, signed_in):
    for page in ("gradebook/", "gradebook.csv", "gradebook.xlsx", "term/"):
        assert signed_in.get(f"/teach/classes/{other_room.pk}/{page}").status_code == 404


def test_learners_of_other_classes_are_not_listed(room, other_room, amara, choice_lesson):
    classes.join(owner="b" * 32, code=other_room.join_code, nickname="Birk")
    progress.open_lesson(owner="b" * 32, lesson=choice_lesson)

    assert names_in(room) == ["=Amara()"]
    assert LessonProgress.objects.count() == 1
