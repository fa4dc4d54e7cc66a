"""Every lesson of the course keeps the rules of docs/reference/lesson-format.md. No cluster runs here."""

import re
from math import sqrt

import pytest
from django.utils.html import strip_tags

from courses import catalogue
from courses.catalogue import chains
from courses.catalogue.figure import Figure
from courses.catalogue.lesson import Prose
from courses.catalogue.tour import tour_of

COURSE = catalogue.current().course
LESSONS = COURSE.lessons
STEP_WORDS_MAX = 80
QUESTION_KINDS = ("quiz", "prediction", "tour")


def predictions_in(lesson):
    return [lesson.predict.question] if lesson.predict else []


def wrong_answers_in(lesson):
    """Yield (answer, misconception, reply) for each wrong answer of the quizzes and the prediction."""
    for quiz in lesson.all_quizzes:
        yield from ((each.text, each.misconception, each.reply) for each in quiz.choices if not each.is_right)
    for question in predictions_in(lesson):
        yield from ((answer, wrong.belief, wrong.reply) for answer, wrong in question.wrong_answers.items())


def steps_in(lesson):
    """Yield (heading, text) for each step that has a text of its own."""
    for section in (*lesson.opening_sections, *lesson.explanation_sections):
        yield (
            section.heading,
            strip_tags(" ".join(part.html for part in section.parts if isinstance(part, Prose))),
        )
    if lesson.task and not lesson.variant:
        yield from ((part.title, f"{part.say} {part.how}") for part in lesson.task.parts)
        yield from ((stop.title, stop.text) for stop in lesson.task.stop_texts)
    if tour := tour_of(lesson):
        yield from ((step.title, " ".join(step.say)) for step in tour.steps)


def choice_lists(kind):
    """Yield the choices of each quiz, prediction, or question in a tour."""
    for lesson in LESSONS:
        if kind == "quiz":
            yield from (quiz.choices for quiz in lesson.all_quizzes)
        elif kind == "prediction":
            yield from (question.choices for question in predictions_in(lesson) if question.choices)
        elif tour := tour_of(lesson):
            yield from (step.guesses for step in tour.steps if step.guesses)


def measure_lengths(choices):
    """Return the length of the right answer, and those of the wrong ones."""
    [right] = [len(choice.text) for choice in choices if choice.is_right]
    return right, [len(choice.text) for choice in choices if not choice.is_right]


def count_by_chance(questions):
    """Return how many of the questions a blind guess gets right, and the standard deviation of that."""
    chances = [1 / len(choices) for choices in questions]
    return sum(chances), sqrt(sum(chance * (1 - chance) for chance in chances))


def test_a_lesson_has_one_closing_exercise():
    for lesson in LESSONS:
        count = bool(lesson.explain) + len(lesson.quizzes) + len(lesson.explain_blocks)

        assert lesson.has_act, lesson.number
        assert count == 1 or (count == 0 and lesson.form in ("tour", "challenge")), lesson.number


def test_each_wrong_answer_has_a_reply():
    missing = [
        (each.number, text) for each in LESSONS for text, _, reply in wrong_answers_in(each) if not reply
    ]

    assert missing == []


def test_each_wrong_answer_names_a_misconception_and_each_misconception_is_named():
    named = {tag for lesson in LESSONS for _, tag, _ in wrong_answers_in(lesson)}

    assert named == set(catalogue.current().corrections)


@pytest.mark.parametrize("kind", QUESTION_KINDS)
def test_right_answer_does_not_stand_out_by_its_length(kind):
    def is_much_longer(length, other):
        return length > max(1.2 * other, other + 10)

    for choices in choice_lists(kind):
        right, wrong = measure_lengths(choices)

        assert not is_much_longer(right, max(wrong)) and not is_much_longer(min(wrong), right), choices


@pytest.mark.parametrize("kind", QUESTION_KINDS)
def test_choosing_the_longest_or_the_shortest_answer_is_no_better_than_guessing(kind):
    questions = list(choice_lists(kind))
    lengths = [measure_lengths(choices) for choices in questions]
    by_chance, deviation = count_by_chance(questions)

    assert sum(right >= max(wrong) for right, wrong in lengths) <= by_chance
    assert sum(right <= min(wrong) for right, wrong in lengths) <= by_chance + 1.5 * deviation


@pytest.mark.parametrize("kind", QUESTION_KINDS)
@pytest.mark.parametrize("position", [0, 1, 2, -1])
def test_choosing_one_position_is_no_better_than_guessing(kind, position):
    """The order follows from the texts, so rewording an answer shuffles its question."""
    questions = [choices for choices in choice_lists(kind) if position < len(choices)]
    by_chance, deviation = count_by_chance(questions)

    assert sum(choices[position].is_right for choices in questions) <= by_chance + 2.5 * deviation


def test_a_step_is_short():
    lengths = [(each.number, title, len(text.split())) for each in LESSONS for title, text in steps_in(each)]

    assert [step for step in lengths if step[-1] > STEP_WORDS_MAX] == []


def test_a_step_has_one_picture():
    for lesson in LESSONS:
        for section in (*lesson.opening_sections, *lesson.explanation_sections):
            figures = [part for part in section.parts if isinstance(part, Figure)]
            assert len(figures) + bool(section.picture.scene) <= 1, (lesson.number, section.heading)


def test_a_tour_has_recorded_the_pictures_of_its_explanation():
    for lesson in filter(tour_of, LESSONS):
        recorded = {(shot.scene, shot.focus) for shot in tour_of(lesson).shots(lesson)}
        pictures = [section.picture for section in lesson.explanation_sections if section.picture.scene]
        assert {(picture.scene, picture.focus) for picture in pictures} <= recorded, lesson.number


def test_each_part_and_each_turning_point_has_a_title():
    tasks = {lesson.number: lesson.task for lesson in LESSONS if lesson.task and not lesson.variant}
    untitled = {
        number for number, task in tasks.items() for step in (*task.parts, *task.stop_texts) if not step.title
    }

    assert untitled == set()


def test_no_lesson_has_keys_that_only_older_lessons_need():
    for path in catalogue.CONTENT.glob("*/*/*.md"):
        assert not re.search(r"(?m)^(watch|invite):", path.read_text()), path.name


def test_a_lesson_lists_three_to_six_questions_for_the_search():
    for lesson in LESSONS:
        if lesson.form not in ("incident", "challenge"):
            assert 3 <= len(lesson.questions) <= 6, lesson.number


def test_each_lesson_is_on_one_path():
    on_paths = [lesson.number for path in COURSE.paths for lesson in path.lessons]

    assert sorted(on_paths) == sorted(lesson.number for lesson in LESSONS)


def test_the_main_path_takes_about_90_minutes():
    assert 80 <= COURSE.path(COURSE.main_path).minutes <= 100


def test_only_lessons_with_cards_have_a_saved_chain():
    saved = chains.read(catalogue.CONTENT / COURSE.slug / "chains.yaml")

    assert set(saved) == {lesson.number for lesson in LESSONS if lesson.explain}


def test_no_lesson_has_gained_a_mark():
    """Those who have finished a lesson would lack the new mark."""
    for number, earlier in COURSE.earlier.items():
        marks = catalogue.current().find_successor(number).marks
        had_questions = any(step.startswith(("quiz/", "cards", "point-")) for step in earlier.steps)

        assert "predicted" not in marks or "predict" in earlier.steps, number
        assert "explained" not in marks or had_questions, number
