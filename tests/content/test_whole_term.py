"""A term from the roster to the grades in the LMS. The test computes the expected points by itself.

- Through the views: the launches from Open edX, the CSV roster, the plan, deep links, an extension, a changed
  score, the exam (create, begin, hand in, release), the export, Grades and the Overview.
- In clusters: the exam. Its variants are proved, each learner's commands run, and the tapes are judged.
- Through the functions behind the lesson page: predictions, quizzes, cards, tours and reviews.
- Given, because no cluster runs for them: what a lesson measured, that its task is passed, its cards, the
  shapes to point at, and the score of a design. A solved practice task is written as a row.
- Over HTTP: the scores of the exam and of one lesson a week, with one week in which the LMS is down.

Django's clock is set by the test. Only the case "complete" has all lessons of the plan; the others have one a
week, and all its practice tasks.
"""

import csv
from collections import Counter
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from random import Random
from zoneinfo import ZoneInfo

import pytest
from asgiref.sync import sync_to_async
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db import connection, reset_queries
from django.test.utils import CaptureQueriesContext
from django.urls import reverse
from django.utils import timezone

from courses import catalogue
from courses.catalogue.challenges import Challenge
from courses.catalogue.lesson import Lesson
from courses.catalogue.point import Point
from courses.exams import background
from courses.gradebook.table import GRADEBOOK_PAGE_SIZE
from courses.learning import points, progress, reviews
from courses.lti import links, scores
from courses.models import (
    Assignment,
    AuthoredExercise,
    ChainAttempt,
    ClassExam,
    Classroom,
    ExerciseAttempt,
    LmsCourse,
    Membership,
    ScoreDelivery,
    Sitting,
    Week,
)
from courses.practice import attempts
from courses.rehearsal.demo_term import entry_of
from courses.rehearsal.demo_work import InventedLearner, cards_of
from courses.term.assignments import title_of
from k8sarch.cluster import seconds
from k8sarch.explain.script import parse_step
from k8sarch.sandbox.engine.host.host import host
from tests.support.exams import EXERCISE
from tests.support.lms import Visitor
from tests.support.sampling import only_if_exhaustive

pytestmark = pytest.mark.django_db(transaction=True)
FIRST_CLASS = datetime(2025, 10, 6, 10, tzinfo=ZoneInfo("Europe/Berlin"))  # summer time ends in week 3
HOUR, DAY = timedelta(hours=1), timedelta(days=1)
HABITS = ("steady", "late", "ill", "gone", "absent", *["steady"] * 15)
SMALL, OUTAGE_WEEK, ILL_WEEK, GONE_WEEK = 5, 4, 5, 7
CASES = {"small": (SMALL, False), "large": (120, False), "complete": (120, True)}


class Clock(datetime):
    """Stands in for `datetime` in `django.utils.timezone`. Each reading takes a millisecond."""

    shown = FIRST_CLASS

    @classmethod
    def now(cls, tz=None):
        cls.shown += timedelta(milliseconds=1)
        return cls.shown.astimezone(tz)


def typed(when: datetime) -> str:
    return f"{when.astimezone(FIRST_CLASS.tzinfo):%Y-%m-%dT%H:%M}"


def browser(lms, subject: str, role: str = "student", **name_and_email: str) -> Visitor:
    visitor = Visitor(lms, subject, role, **name_and_email)
    visitor.handler.enforce_csrf_checks = False
    return visitor


@dataclass
class Student:
    """`points`: what each assignment should earn. `wrong`: the first tries at quizzes that were wrong."""

    habit: str
    browser: Visitor
    member: Membership
    mind: InventedLearner
    points: dict[Assignment, float] = field(default_factory=dict)
    wrong: list[tuple[str, str, str]] = field(default_factory=list)

    def do(self, assignment: Assignment, kept: float) -> None:
        if assignment.lesson:
            results = self.do_lesson(catalogue.current().numbered(assignment.lesson)) or [True]
        else:
            row, results = attempts.ensure_saved(attempts.find(self.mind.owner, assignment.exercise)), [True]
            row.passed_at = row.solved_at = timezone.now()
            row.save()
        self.points[assignment] = assignment.points * kept * (0.3 + 0.7 * sum(results) / len(results))

    def do_lesson(self, lesson: Lesson) -> list[bool]:
        """Return what was right. A task counts twice."""
        own, results = {"owner": self.mind.owner, "lesson": lesson}, []
        if lesson.predict:
            question = lesson.predict.question
            answer, value = self.mind.guess(lesson, question)
            progress.commit_prediction(**own, **{question.kind: answer})
            progress.score_prediction(**own, measured={question.kind: {"value": value}})
        cards = cards_of(lesson) if lesson.explain else None
        if lesson.task:
            progress.pass_task(**own, task=lesson.task.name, cards=cards)
            results += [True, True]
        if cards:
            asked = ChainAttempt.objects.get(learner=self.mind.owner, lesson=lesson.number).pk
            results.append(self.mind.knows(lesson.explain.ask))
            for step in (1,) if results[-1] else (-1, 1):
                progress.check_cards(**own, question=asked, order=range(len(cards))[::step])
        for block in lesson.blocks:
            if isinstance(block, Point):
                among = ["machines/cp-1", "machines/worker-1"]
                progress.save_block(**own, block=block, is_done=False, among=among, right=among[1:])
                results.append(self.mind.knows(block.ask))
                for shape in among[1:] if results[-1] else among:
                    points.answer(**own, point=block, shape=shape)
            elif isinstance(block, Challenge):
                progress.save_block(**own, block=block, records=[(timezone.now().isoformat(), 100)])
                results += [True, True]
            else:
                progress.save_block(**own, block=block)
        for quiz in lesson.quizzes:
            first = self.mind.choose(quiz.ask, quiz.choices)
            for choice in dict.fromkeys([first, next(each for each in quiz.choices if each.is_right)]):
                progress.answer_quiz(**own, quiz=quiz, choice=quiz.choices.index(choice))
            results.append(first.is_right)
            self.wrong += [] if first.is_right else [(lesson.number, quiz.ask, first.text)]
        return results

    def review(self) -> None:
        for asked in reviews.due_questions(self.mind.owner, timezone.now())[:1]:
            chosen = self.mind.choose(asked.quiz.ask, asked.quiz.choices, 1)
            reviews.record_answer(owner=self.mind.owner, asked=asked, chosen=chosen, now=timezone.now())


class Term:
    def __init__(self, lms, size: int, has_all_lessons: bool) -> None:
        self.lms, self.home, self.columns = lms, lms.connect(), {}
        self.teacher = browser(lms, "ines", "instructor", name="Ines Weber")
        self.teacher.launch(self.home)
        self.room = Classroom.objects.get()
        entries = [entry_of(index) for index in range(size)]
        lines = [f"{each.name};{each.email};{each.student_number};{each.group}" for each in entries]
        text = "\r\n".join(["Name;E-mail;Student number;Group", *lines])
        self.post("people_import", file=SimpleUploadedFile("roster.csv", text.encode("utf-8-sig")), save="1")
        rules = {"points": 10, "participation_percent": 30, "late_penalty": 10}
        self.post("term_plan", time_zone="Europe/Berlin", starts_at=typed(FIRST_CLASS), **rules)
        for week in self.room.weeks.all():
            *others, last = week.assignments.filter(exercise="").order_by("is_in_class", "pk")
            self.link(last)
            if not has_all_lessons:
                week.assignments.filter(pk__in=[each.pk for each in others]).delete()
        self.students = []
        for index, entry in enumerate(entries):
            habit, rng = HABITS[index % len(HABITS)], Random(index)
            visitor = browser(lms, f"s{index}", name=entry.name, email=entry.email)
            if habit != "absent":
                assert visitor.launch(self.home).status_code == 302
            member = self.room.memberships.get(student_number=entry.student_number)
            mind = InventedLearner(member.learner_id, rng.gauss(1, 1), rng, FIRST_CLASS)
            self.students.append(Student(habit, visitor, member, mind))
        assert self.room.memberships.count() == size, "a launch finds its entry in the roster"

    def url(self, name: str, *arguments) -> str:
        return reverse(f"courses:{name}", args=[self.room.pk, *arguments])

    def post(self, name: str, *arguments, query: dict | None = None, **form) -> None:
        self.teacher.launch(self.home)
        response = self.teacher.post(self.url(name, *arguments), form, query_params=query)
        assert response.status_code == 302, response.context["form"].errors

    def link(self, assignment: Assignment) -> None:
        component = self.columns[assignment] = self.lms.connect(like=self.home)
        self.teacher.pick(component, links.Choice("", assignment).key)
        assert self.teacher.launch(component).status_code == 302

    def those(self, *habits: str) -> list[Student]:
        return [each for each in self.students if each.habit in habits]

    def send_scores(self) -> None:
        """One turn of the sender is limited in time, so repeat it until it tries nothing more."""
        begun = None
        while begun is None or ScoreDelivery.objects.filter(attempted_at__gt=begun, state="sent").exists():
            begun = Clock.shown = Clock.shown + HOUR / 60
            scores.reconcile(LmsCourse.objects.get())

    def play_week(self, week: Week) -> None:
        assigned, is_ill = list(week.assignments.order_by("pk")), week.number == ILL_WEEK

        def work(habit: str, kept: float = 1) -> None:
            for student in self.those(habit):
                student.review()
                for assignment in assigned:
                    student.do(assignment, kept)

        Clock.shown = week.due_at - 3 * DAY
        work("steady")
        if week.number < GONE_WEEK:
            work("gone")
        if not is_ill:
            work("ill")
        Clock.shown = week.due_at + HOUR
        self.lms.fail(500 if week.number == OUTAGE_WEEK else None)
        self.send_scores()  # those who are late have 0 points for now
        assert ScoreDelivery.objects.exclude(state="sent").exists() == (week.number == OUTAGE_WEEK)
        self.lms.fail(None)
        Clock.shown = week.due_at + 30 * HOUR
        work("late", 0.8)
        if is_ill:
            work("ill")
            for each in self.those("ill"):
                self.post(
                    "extensions",
                    membership=each.member.pk,
                    rows=week.plan_slug,
                    due_at=typed(week.due_at + 2 * DAY),
                )

    def set_exam(self) -> None:
        pool = ["publish-on-a-port", "nightly-report"]
        if len(self.students) == SMALL:  # proving their variants would take most of its time
            own = AuthoredExercise.objects.create(author=self.room.lead)
            own.versions.create(number=1, text=f"{EXERCISE}wrong: [kubectl create namespace other]")
            pool = [own.slug]
        window = {"starts_at": typed(Clock.shown), "due_at": typed(Clock.shown + 3 * HOUR), "minutes": 90}
        contents = {"pool": pool, "tasks": 1, "questions": 0, "task_weight": 5}
        self.post("exam_new", title="Final", attempts=1, points=100, **contents, **window)
        self.exam = ClassExam.objects.select_related("assignment").get()
        self.link(self.exam.assignment)

    async def write_exam(self, student: Student, *, is_right: bool) -> None:
        entrance = await sync_to_async(student.browser.launch)(self.columns[self.exam.assignment])
        sitting = await sync_to_async(student.browser.post)(entrance.url)
        task = await ExerciseAttempt.objects.aget(learner=student.mind.owner, exam__class_exam=self.exam)
        variant = await sync_to_async(attempts.variant_of)(task)
        sandbox = await host.open(await sync_to_async(attempts.open_sandbox)(task))
        for line in variant.solution if is_right else variant.wrong:
            await host.execute(sandbox.id, parse_step(line, awaits=True).parse_command())
            host.worker.run_until(sandbox, sandbox.cluster.now + seconds(2))
        if student.habit != "late":  # whose time runs out
            await sync_to_async(student.browser.post)(f"{sitting.url}end/")
        student.points[self.exam.assignment] = 100 * is_right

    def release(self) -> None:
        exam, [student, *_others] = self.exam.assignment, self.those("gone")
        self.send_scores()
        assert self.lms.scores(self.columns[exam]) == {}
        self.post(
            "change_score",
            query={"learner": student.member.pk, "column": exam.pk},
            points="62.5",
            reason="Oral exam",
        )
        student.points[exam] = 62.5
        self.post("exam_act", exam.pk, do="release")
        self.send_scores()

    def check_grades(self) -> None:
        text = self.teacher.get(self.url("gradebook_csv")).content.decode("utf-8-sig")
        rows = {row["Student number"]: row for row in csv.DictReader(text.splitlines())}
        assert len(rows) == len(self.students)
        for assignment in self.room.assignments.all():
            column = f"{title_of(assignment)} ({assignment.points})"
            exported = {
                each.browser.subject: float(rows[each.member.student_number][column])
                for each in self.students
            }
            expected = {each.browser.subject: each.points.get(assignment, 0) for each in self.students}
            assert exported == pytest.approx(expected, abs=0.0051), column
            if component := self.columns.get(assignment):
                sent = {subject: each["score_given"] for subject, each in self.lms.scores(component).items()}
                assert sent == exported, column
                graded = self.lms.grades(component)
                assert {each: graded.get(each, 0) * assignment.points for each in sent} == pytest.approx(
                    exported
                )

    def check_insights(self) -> None:
        for show, habit in {"absent": "absent", "behind": "gone"}.items():
            listed = self.teacher.get(self.url("people"), {"show": show}).context["members"]
            assert set(listed) == {student.member for student in self.those(habit)}
        rows = self.teacher.get(self.url("insights_subjects")).context["rows"]
        assert Counter(wrong for student in self.students for wrong in student.wrong) == {
            (row.key, item.ask, wrong.text): wrong.learners
            for row in rows
            for item in self.teacher.get(self.url("insights_subject", row.key)).context["items"]
            for wrong in item.wrong_answers
            if item.kind == "Quiz" and wrong.learners
        }

    def check_queries(self) -> None:
        """The whole class needs as many as its first learner and those who are behind."""
        urls = [self.url(name) for name in ("gradebook", "gradebook_csv", "class", "people")]
        urls.append(self.url("insights_subject", next(iter(self.columns)).lesson))

        def count(url: str) -> int:
            reset_queries()
            with CaptureQueriesContext(connection) as queries:
                assert self.teacher.get(url).status_code == 200
            return len(queries)

        of_all = list(map(count, urls))
        of_all[0] -= len(self.students) > GRADEBOOK_PAGE_SIZE  # it looks for refused scores on other pages
        kept = [self.students[0], *self.those("gone")]
        self.room.memberships.exclude(pk__in=[student.member.pk for student in kept]).delete()
        assert list(map(count, urls)) == of_all and all(of_all)


@pytest.mark.parametrize("case", ["small", *only_if_exhaustive(["large", "complete"])])
async def test_a_term_ends_with_the_same_grades_in_the_export_and_in_the_lms(case, lms, monkeypatch):
    monkeypatch.setattr(timezone, "datetime", Clock)
    Clock.shown = FIRST_CLASS - DAY
    term = await sync_to_async(Term)(lms, *CASES[case])
    assert await term.room.weeks.acount() == 12

    async for week in term.room.weeks.all():
        await sync_to_async(term.play_week)(week)
    await sync_to_async(term.set_exam)()
    await background.prove_all()
    for index, student in enumerate(term.those("steady", "late", "ill")):
        await term.write_exam(student, is_right=index % 4 != 2)
    Clock.shown += 4 * HOUR
    await Sitting.objects.aupdate(clock_checked_at=None)  # as if a server had run meanwhile
    await background.collect_all()
    await background.judge_all()
    await sync_to_async(term.release)()

    for check in (term.check_grades, term.check_insights, term.check_queries):
        await sync_to_async(check)()
