"""The plans for the meetings of a class: those of the course, and one for each of its weeks."""

import re
from math import ceil
from string import punctuation

from django.utils import timezone
from django.utils.translation import gettext as _

from courses import catalogue
from courses.catalogue.lesson import Lesson
from courses.catalogue.plans import Plan, PlanQuestion, PlanStep
from courses.catalogue.questions import Quiz
from courses.models import Classroom, Week

OPENING_MINUTES = 10
CLASS_TIME_FACTOR = 1.7  # of a lesson's minutes, for waiting and discussion, as in the plans of the course


def find(classroom: Classroom, slug: str) -> Plan | None:
    if match := re.fullmatch(r"week-([0-9]{1,18})", slug):
        week = classroom.weeks.filter(pk=match[1]).first()
        return build_plan(week) if week else None
    return catalogue.current().course.plan(slug)


def current_week(classroom: Classroom) -> Week | None:
    """The last week that starts today or has started. Before the term, the first one."""
    weeks, zone = list(classroom.weeks.all()), classroom.zone
    today = timezone.localdate(timezone=zone)
    begun = [week for week in weeks if week.starts_at and week.starts_at.astimezone(zone).date() <= today]
    return begun[-1] if begun else next(iter(weeks), None)


def list_questions(classroom: Classroom, lesson: Lesson | None) -> list[PlanQuestion]:
    """The prepared questions for a live class: those of this week, of the course's plans, and of the
    lesson's reviews."""
    week = current_week(classroom)
    steps = [step for step in build_plan(week).steps if step.lesson in (None, lesson)] if week else []
    questions = [question for step in steps for question in step.ask]
    if lesson is not None:
        questions += find_step(lesson).ask
        questions += [_as_plan_question(quiz) for quiz in lesson.all_quizzes if quiz.is_for_review]
    return list({question.text: question for question in questions}.values())


def _as_plan_question(quiz: Quiz) -> PlanQuestion:
    right = next(choice.text for choice in quiz.choices if choice.is_right)
    wrong = tuple(choice.text for choice in quiz.choices if not choice.is_right)
    return PlanQuestion.model_construct(text=quiz.ask, right=right, wrong=wrong)


def build_plan(week: Week) -> Plan:
    """An opening, and a step for each lesson that is taught in class. The opening also has the questions of
    lessons that no longer are.
    """
    numbers = set(week.assignments.filter(is_in_class=True).values_list("lesson", flat=True))
    lessons = {lesson.number: lesson for lesson in catalogue.current().lessons if lesson.number in numbers}
    questions: dict[str, list[PlanQuestion]] = {number: [] for number in ("", *lessons)}
    # The models are built without validation, which is for the YAML of authors.
    for row in week.questions.all():
        wrong = tuple(row.wrong.splitlines())
        question = PlanQuestion.model_construct(text=row.text, right=row.right, wrong=wrong)
        questions.get(row.lesson, questions[""]).append(question)
    opening = PlanStep.model_construct(
        minutes=OPENING_MINUTES,
        title=_("Opening"),
        live=_escape_markdown(week.notes),
        ask=tuple(questions[""]),
    )
    steps = [opening]
    for number, lesson in lessons.items():
        begins = steps[-1].begins + steps[-1].minutes
        steps.append(find_step(lesson).replace(begins=begins, ask=tuple(questions[number])))
    return Plan.model_construct(
        slug=week.plan_slug,
        title=str(week),
        about=_escape_markdown(week.about),
        before=(),
        steps=tuple(steps),
    )


def find_step(lesson: Lesson) -> PlanStep:
    """How a plan of the course teaches the lesson, or else general advice."""
    for plan in catalogue.current().course.plans:
        for step in plan.steps:
            if step.lesson is lesson:
                return step
    if lesson.predict:
        live = _("Let everybody predict, and discuss it with a neighbour, before you go on.")
    elif lesson.form == "tour":
        live = _("Before each step of the tour, ask what comes next.")
    else:
        live = _("In **Work alone**, let learners work in pairs. Watch the cluster of whoever is stuck.")
    minutes = 5 * ceil(lesson.minutes * CLASS_TIME_FACTOR / 5)
    return PlanStep.model_construct(minutes=minutes, title=lesson.title, lesson=lesson, live=live)


def _escape_markdown(text: str) -> str:
    """Markdown that shows an instructor's text as it was typed."""
    return "".join(f"\\{symbol}" if symbol in punctuation else symbol for symbol in text)
