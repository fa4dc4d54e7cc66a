"""What Insights says about a class whose answers are known."""

from datetime import timedelta

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.utils import timezone

from courses.catalogue.questions import Choice
from courses.classroom import roster
from courses.insights.questions import Item, TryRow
from courses.learning import progress, reviews, tries
from courses.models import LessonProgress, Membership, PreparedQuestion, Try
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
    return lambda path="": signed_in.get(f"/teach/classes/{room.pk}/insights/{path}")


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

    [(subject, item)] = get().context["repeats"]

    assert (subject.key, item.percent, item.unsolved, item.time) == ("0.1", 25, 1, "20 s")
    assert item.wrong_answers == [
        ("Four survive two losses.", SAFER, 2),
        ("Raft forbids even numbers.", EVEN, 1),
    ]
    assert "More is safer" in get("0.1/").text
    assert "Nothing stands out" in get("?group=A").text


def test_many_wrong_answers_rank_above_few():
    def difficulty(wrong: int, count: int) -> float:
        item = Item("", "", "")
        for index in range(count):
            item.add(TryRow(str(index), "", "", index >= wrong, False, "", "", None, days(0)))
        return item.difficulty

    assert difficulty(40, 60) > difficulty(3, 3) > difficulty(20, 60)


def test_wrong_predictions_are_grouped_and_no_reason_to_repeat(get, learner, number_lesson):
    for number in (0, 5, 200, 350, 480):
        own = {"owner": learner(f"At {number}").learner_id, "lesson": number_lesson}
        progress.commit_prediction(**own, number=number)
        progress.score_prediction(**own, measured={"number": {"value": 350}})

    item = get(f"{number_lesson.number}/").context["subject"].items["predict/number"]

    assert item.wrong_answers == [("0–5 s", "failover-is-instant", 2), ("200 s", "", 1), ("480 s", "", 1)]
    assert get().context["repeats"] == []


def test_correlation_needs_twenty_learners_and_leaves_the_item_out(get, learner):
    for index in range(20):
        if index == 19:
            assert "Correlation with" not in get("0.1/").text
        member = learner(f"L{index}", RIGHT if index < 10 else SAFER)
        tries.add(member.learner_id, "0.1", tries.CARDS, Choice("A card", 8 <= index < 18), since=None)

    page = get("0.1/")

    assert page.context["subject"].items["quiz/why-odd"].correlation == pytest.approx((2 * 2 - 8 * 8) / 100)
    assert "Check its wording" in page.text


def test_each_learner_who_is_behind_has_a_reason(get, learner, room, term):
    assigned = assignments.assign(classroom=room, by=None, lesson="0.1", week=term[1])
    learner("Done", RIGHT)
    LessonProgress.objects.update(finished_at=days(0))
    learner("Extended", SAFER, EVEN).extensions.create(assignment=assigned, due_at=days(1))
    learner("Past it", SAFER, EVEN, SAFER, RIGHT)
    learner("Stuck", SAFER, EVEN, SAFER)
    Membership.objects.filter(pk=learner("Gone").pk).update(last_visited_at=days(-15))
    roster.update(classroom=room, entries=[roster.Entry("Never")])

    context = get().context

    assert [(each.name, [reason.label for reason in reasons]) for each, reasons in context["behind"]] == [
        ("Gone", ["Away", "Overdue"]),
        ("Stuck", ["Overdue", "Stuck"]),
        ("Past it", ["Overdue"]),
    ]
    assert [each.name for each in context["absent"]] == ["Never"]
    assert context["subjects"][0].states == {"late": 1, "overdue": 4, "open": 1}


def test_a_review_corrects_a_misconception_and_a_second_try_does_not(get, learner, term):
    members = [learner(name, SAFER, RIGHT) for name in ("Amara", "Birk", "Chen")]
    Try.objects.update(created_at=days(-9))
    LessonProgress.objects.update(finished_at=days(-9))
    for member, tag in zip(members, (RIGHT, SAFER), strict=False):
        asked = reviews.find_question(member.learner_id, "0.1", "why-odd")
        chosen = next(each for each in asked.quiz.choices if each.misconception == tag)
        reviews.record_answer(owner=member.learner_id, asked=asked, chosen=chosen, now=days(0))

    [(found, _cells)] = get().context["misconceptions"]

    assert (found.tag, found.holders) == (SAFER, [0, 3, 2])
    assert found.outcomes == {"reviewed": 1, "again": 1, "once": 1}


def test_earlier_weeks_are_shown_on_request(get, learner, room, term):
    assignments.assign(classroom=room, by=None, lesson="0.1", week=term[0])
    learner("Amara", SAFER)

    shown = {week: len(get(f"?week={week}").context["repeats"]) for week in ("", "1", "2", "all", "%00")}

    assert shown == {"": 0, "1": 1, "2": 0, "all": 1, "%00": 0}


def test_a_quiz_goes_into_the_next_week_once(get, learner, room, term, signed_in):
    learner("Amara", SAFER)
    assert "Ask again in week 4" in get().text

    for item in ("quiz/why-odd", "quiz/why-odd", "cards", "nothing"):
        signed_in.post(f"/teach/classes/{room.pk}/insights/questions/ask/", {"lesson": "0.1", "item": item})

    question = PreparedQuestion.objects.get()
    assert (question.week, question.right) == (term[3], "Four survive no more losses than three.")
    assert "In the plan of week 4" in get().text


def test_what_people_typed_is_escaped(get, learner):
    member = learner("<u>", RIGHT, group="<u>")
    for _each in range(3):
        tries.add(
            member.learner_id, "0.1", "part/0", Choice("You typed `<u>` [a](//a.example)", False), since=None
        )

    for page in (get().text, get("0.1/").text):
        assert "<code>&lt;u&gt;</code> [a]" in page and "<u>" not in page


def test_a_class_without_work_says_what_will_come(get, learner):
    assert "no learners yet" in get().text
    learner("Amara")

    assert "no answers yet" in get().text
    assert "No tries yet" in get("0.1/").text
    assert get("%00/").status_code == 404


def test_queries_do_not_grow_with_the_class(get, learner, room, term):
    assigned = assignments.assign(classroom=room, by=None, lesson="0.1", week=term[1])
    counts = []
    for names in ("A", "BCDEFGHI"):
        for name in names:
            learner(name, SAFER, group=name).extensions.create(assignment=assigned, due_at=days(-1))
        get()
        for path in ("", "0.1/"):
            with CaptureQueriesContext(connection) as queries:
                get(path)
            counts.append(len(queries))

    assert counts[:2] == counts[2:] and all(counts)
