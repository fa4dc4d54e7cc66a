"""What the Overview says about a class whose answers are known."""

from datetime import timedelta

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.utils import timezone

from courses.catalogue.questions import Choice
from courses.classroom import roster
from courses.learning import progress, reviews, tries
from courses.models import ClassExam, LessonProgress, Membership, PreparedQuestion, Try
from courses.term import assignments, weeks

pytestmark = pytest.mark.django_db
RIGHT, SAFER, EVEN = "", "more-is-safer", "even-is-illegal"


def days(count: float):
    return timezone.now() + timedelta(days=count)


@pytest.fixture
def learner(room, choice_lesson):
    """learner(name, *misconceptions) adds a member who gives these answers to the quiz."""

    def added(name: str, *tags: str, group: str = "", classroom=room) -> Membership:
        [member] = roster.update(classroom=classroom, entries=[roster.Entry(name, group=group)])
        roster.record_visit(member)
        quiz = choice_lesson.quizzes[0]
        for tag in tags:
            choice = [each.misconception for each in quiz.choices].index(tag)
            progress.answer_quiz(owner=member.learner_id, lesson=choice_lesson, quiz=quiz, choice=choice)
        return member

    return added


@pytest.fixture
def get(room, signed_in):
    return lambda path="": signed_in.get(f"/teach/classes/{room.pk}/{path}")


@pytest.fixture
def term(room):
    """Four weeks, of which the third is running."""
    return [
        weeks.add(classroom=room, title="Pods", starts_at=days(day), due_at=days(day + 7))
        for day in (-17, -10, -3, 4)
    ]


def test_only_first_tries_of_this_class_count(get, learner, other_room):
    learner("Amara", RIGHT, group="A")
    learner("Birk", SAFER, RIGHT)
    learner("Chen", SAFER, EVEN, RIGHT)
    learner("Dara", EVEN)
    learner("Stranger", EVEN, classroom=other_room)
    Membership.objects.filter(pk=learner("Simulated", EVEN).pk).update(is_rehearsal=True)
    for name, seconds in {"Amara": 10, "Birk": 20, "Chen": 900, "Dara": None}.items():
        Try.objects.filter(learner__memberships__name=name).update(seconds=seconds)

    item = get("insights/0.1/").context["subject"].items["quiz/why-odd"]

    assert (item.tally, item.unsolved, item.time) == ((1, 4), 1, "20 s")
    assert item.wrong_answers == [
        ("Four survive two losses.", SAFER, 2),
        ("Raft forbids even numbers.", EVEN, 1),
    ]
    assert [(row.key, row.tally) for row in get("insights/").context["rows"]] == [("0.1", (1, 4))]
    assert [(tag, holders) for tag, holders, _source in get().context["repeats"]] == [(SAFER, 2), (EVEN, 1)]
    assert get("?group=A").context["repeats"] == []


def test_wrong_predictions_are_grouped(get, learner, number_lesson):
    for number in (0, 5, 200, 350, 480):
        own = {"owner": learner(f"At {number}").learner_id, "lesson": number_lesson}
        progress.commit_prediction(**own, number=number)
        progress.score_prediction(**own, measured={"number": {"value": 350}})

    item = get(f"insights/{number_lesson.number}/").context["subject"].items["predict/number"]

    assert item.wrong_answers == [("0–5 s", "failover-is-instant", 2), ("200 s", "", 1), ("480 s", "", 1)]


def test_lesson_counts_quizzes_and_decided_predictions(get, learner):
    for name, is_right in {"Amara": True, "Birk": False, "Chen": None}.items():
        learner(name, RIGHT).learner.predictions.create(lesson="0.1", choice="Any", is_right=is_right)

    assert get("insights/").context["rows"][0].tally == (4, 5)


def test_correlation_needs_twenty_learners_and_leaves_the_item_out(get, learner):
    for index in range(20):
        if index == 19:
            assert "Correlation with" not in get("insights/0.1/").text
        member = learner(f"L{index}", RIGHT if index < 10 else SAFER)
        other_quiz = {"lesson": "0.2", "quiz": "other", "answered_at": days(0)}
        member.learner.quiz_answers.create(**other_quiz, is_right=8 <= index < 18)

    page = get("insights/0.1/")

    assert page.context["subject"].items["quiz/why-odd"].correlation == pytest.approx((2 * 2 - 8 * 8) / 100)
    assert "Check its wording" in page.text


def test_learners_with_overdue_work_are_behind(get, learner, room, term, number_lesson):
    assigned = assignments.assign(classroom=room, by=None, lesson="0.1", week=term[1])
    other = assignments.assign(classroom=room, by=None, lesson=number_lesson.number, week=term[1])
    done = learner("Done", RIGHT)
    done.extensions.create(assignment=other, due_at=days(1))
    LessonProgress.objects.update(finished_at=days(0))
    learner("Extended", SAFER, EVEN).extensions.create(assignment=assigned, due_at=days(1))
    learner("Past it", SAFER, EVEN, SAFER, RIGHT)
    learner("Stuck", SAFER, EVEN, SAFER)
    roster.update(classroom=room, entries=[roster.Entry("Never")])

    context = get().context

    assert [(row.membership.name, len(row.overdue), row.stuck_in) for row in context["behind"]] == [
        ("Past it", 2, None),
        ("Stuck", 2, assigned),
        ("Extended", 1, None),
    ]
    assert [figure.value for figure in context["figures"][2:]] == ["3", "1"]
    listed = get("people/?show=behind").context["members"]
    assert [member.name for member in listed] == ["Past it", "Stuck", "Extended"]


def test_figures_give_this_week_and_the_next_exam_of_the_group(get, learner, room, term):
    assignments.assign(classroom=room, by=None, lesson="0.1", week=term[2], is_in_class=True)
    exam = assignments.assign(classroom=room, by=None, title="Midterm", starts_at=days(9), due_at=days(9.1))
    exam.group_dates.create(group="B", starts_at=days(12), due_at=days(12.1))
    room.weights = {"lesson": 70, "exam": 30}
    room.save()
    learner("Amara", RIGHT)
    LessonProgress.objects.update(finished_at=days(0))
    learner("Birk", group="B")

    page = get()

    week, _grade, _behind, next_exam = page.context["figures"]
    assert "Week 3 of 4" in page.text and page.context["lesson"] == "0.1"
    assert (week.value, next_exam[:2]) == ("1 of 2", ("In 9 days", "Midterm, 30% of the grade"))
    assert get("?group=B").context["figures"][3].value == "In 12 days"


def test_written_exam_waits_for_its_release(get, learner, room):
    assignment = assignments.assign(classroom=room, by=None, title="Midterm", due_at=days(1))
    exam = ClassExam.objects.create(assignment=assignment)
    assert "has no roster" in get().text
    exam.sittings.create(learner=learner("Amara").learner, ends_at=days(-1))
    assert get().context["actions"] == []

    room.assignments.update(due_at=days(-1))

    assert [action.url for action in get().context["actions"]] == [exam.results_url]


def test_a_review_corrects_a_misconception_and_a_second_try_does_not(get, learner, term):
    members = [learner(name, SAFER, RIGHT) for name in ("Amara", "Birk", "Chen")]
    Try.objects.update(created_at=days(-9))
    LessonProgress.objects.update(finished_at=days(-9))
    for member, tag in zip(members, (RIGHT, SAFER), strict=False):
        asked = reviews.find_question(member.learner_id, "0.1", "why-odd")
        chosen = next(each for each in asked.quiz.choices if each.misconception == tag)
        reviews.record_answer(owner=member.learner_id, asked=asked, chosen=chosen, now=days(0))

    [(found, _cells)] = get("misconceptions/").context["misconceptions"]

    assert (found.tag, found.holders) == (SAFER, [0, 3, 2])
    assert found.outcomes == {"reviewed": 1, "again": 1, "once": 1}
    assert get().context["repeats"][0].holders == 2
    beliefs = [get(f"members/{member.pk}/").context["work"].beliefs for member in members]
    assert list(map(len, beliefs)) == [0, 1, 1]


def test_a_quiz_goes_into_this_week_and_the_next_once(get, learner, room, term, signed_in):
    learner("Amara", SAFER)
    assert "Ask in class" in get().text

    for item in ("quiz/why-odd", "quiz/why-odd", "cards", "nothing"):
        signed_in.post(f"/teach/classes/{room.pk}/insights/questions/ask/", {"lesson": "0.1", "item": item})

    prepared = PreparedQuestion.objects.values_list("week__number", "right")
    assert list(prepared) == [(number, "Four survive no more losses than three.") for number in (3, 4)]
    assert "Ready on Live" in get().text


def test_what_people_typed_is_escaped(get, learner):
    member = learner("<u>", RIGHT, group="<u>")
    for _each in range(3):
        tries.add(
            member.learner_id, "0.1", "part/0", Choice("You typed `<u>` [a](//a.example)", False), since=None
        )

    page = get("insights/0.1/").text

    assert "<code>&lt;u&gt;</code> [a]" in page and "<u>" not in page


def test_a_class_without_work_shows_how_to_start(get, learner, room):
    page = get().text
    assert room.join_code_shown in page and "Take the 12-week plan" in page and "Import the roster" in page
    learner("Amara")

    assert "Import the roster" not in get().text
    assert get("misconceptions/").status_code == 200
    assert "No tries yet" in get("insights/0.1/").text
    assert get("insights/%00/").status_code == 404


def test_queries_do_not_grow_with_the_class(get, learner, room, term):
    assigned = assignments.assign(classroom=room, by=None, lesson="0.1", week=term[1])
    counts = []
    for names in ("AB", "CDEFGHI"):
        for name in names:
            learner(name, SAFER, group=name).extensions.create(assignment=assigned, due_at=days(-1))
        get()
        for path in ("", "insights/", "insights/0.1/", "misconceptions/", "people/?show=behind"):
            with CaptureQueriesContext(connection) as queries:
                get(path)
            counts.append(len(queries))

    assert counts[:5] == counts[5:] and all(counts)
