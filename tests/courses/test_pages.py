"""Pages respond, allow only their HTTP methods, work without JavaScript, and inline no script or style."""

import re
from itertools import islice
from uuid import uuid4

import pytest
from django.core.cache import caches
from django.core.cache.utils import make_template_fragment_key
from django.test import Client
from django.urls import get_resolver, reverse
from django.utils.html import escape

from courses import catalogue
from courses.catalogue import warming
from courses.learning import progress
from courses.models import ChainAttempt, Learner, LessonProgress, Prediction, Step
from tests.support.access_world import url_patterns
from tests.support.markup import compact

pytestmark = pytest.mark.django_db

PAGES = [
    "/",
    "/course/",
    "/lessons/",
    "/lessons/first/one-choice/",
    "/lessons/second/a-number/",
    "/join/",
    "/sign-in/",
    "/not-simulated/",
]
ROUTES = {name: route for name, route in url_patterns(get_resolver()) if name.startswith("courses:")}
del ROUTES["courses:moved_lesson"]  # the short course has no old addresses
ARGUMENTS = {"module": "first", "slug": "one-choice", "quiz": "why-odd", "token": "a.b"}
OTHERS = {"int": 1, "uuid": uuid4(), "slug": "a", "str": "a"}  # by how a gap is written


@pytest.mark.parametrize("page", PAGES)
def test_page_responds_without_inline_script_or_style(page):
    response = Client().get(page)
    text = response.content.decode()

    assert response.status_code == 200
    assert not re.search(r"<script(?![^>]*\ssrc=)", text)
    assert not re.search(r"<style|\sstyle=|\son[a-z]+=", text)
    assert not re.search(r"(src|href)=[\"']?(https?:)?//", text)


def url_of(view: str) -> str:
    """The URL of a view, with something in its gaps."""
    kinds = {name: kind or "str" for kind, name in re.findall(r"<(?:(\w+):)?(\w+)>", ROUTES[view])}
    return reverse(view, kwargs={name: ARGUMENTS.get(name, OTHERS[kind]) for name, kind in kinds.items()})


@pytest.mark.parametrize("method", ["TRACE", "DELETE"])
def test_every_url_refuses_other_methods(method, signed_in):
    accepting = [view for view in ROUTES if signed_in.generic(method, url_of(view)).status_code != 405]

    assert ROUTES and accepting == []


def finish(owner: str, lesson) -> None:
    """Do all that `lesson` asks of a learner."""
    progress.open_lesson(owner=owner, lesson=lesson)
    if lesson.predict:
        question = lesson.predict.question
        given = {"number": 350} if question.kind == "number" else {"choice": question.choices[0].text}
        progress.commit_prediction(owner=owner, lesson=lesson, **given)
    if lesson.task:
        progress.pass_task(owner=owner, lesson=lesson, task=lesson.task.name)
    for quiz in lesson.quizzes:
        right = next(index for index, choice in enumerate(quiz.choices) if choice.is_right)
        progress.answer_quiz(owner=owner, lesson=lesson, quiz=quiz, choice=right)


def test_the_home_page_counts_the_lessons_that_exist():
    home = Client().get("/").content.decode()

    assert re.findall(r"\d+ lessons", home) == ["2 lessons"]


def test_continue_leads_to_the_first_lesson_that_is_not_finished(choice_lesson, number_lesson):
    client = Client()
    client.post("/lessons/first/one-choice/hint/")
    owner = Learner.objects.get().id
    first = 'class="button primary" href="/lessons/first/one-choice/"'
    last = "/lessons/second/a-number/"

    finish(owner, number_lesson)
    home, strip = (compact(client.get(page).text) for page in ("/", f"{last}strip/"))
    assert f"{first}>Continue with {choice_lesson.number}" in home
    assert f"{first} data-main>Start lesson {choice_lesson.number}" in strip

    finish(owner, choice_lesson)
    home, strip = (compact(client.get(page).text) for page in ("/", f"{last}strip/"))
    assert first not in home + strip
    assert "You have finished all lessons." in home and "You have finished all lessons." in strip


def test_continue_follows_chosen_path(choice_lesson, number_lesson):
    client = Client()

    page = client.get("/lessons/?path=backwards").content.decode()

    assert re.findall(r"lesson-number\">([\d.]+)<", page) == [number_lesson.number, choice_lesson.number]
    assert f"Start lesson {number_lesson.number}<" in compact(client.get("/").text)
    client.get("/lessons/?path=")
    assert f"Start lesson {choice_lesson.number}<" in compact(client.get("/").text)


def test_after_a_path_the_course_goes_on(choice_lesson, number_lesson):
    client = Client()
    client.get("/lessons/?path=half")
    client.post("/lessons/first/one-choice/hint/")
    finish(Learner.objects.get().id, choice_lesson)

    strip = client.get("/lessons/first/one-choice/strip/").content.decode()

    assert "You have finished all lessons of the path “Half”." in strip
    assert 'href="/paths/half/"' in strip
    assert f"Continue with {number_lesson.number}" in client.get("/").content.decode()
    ending = client.get("/paths/half/").text
    assert "You have finished this path." in ending and choice_lesson.url in ending
    assert choice_lesson.goal in ending
    assert "?path=backwards" in ending and "?path=half" not in ending
    assert choice_lesson.url not in Client().get("/paths/half/").text


@pytest.mark.parametrize("visited", ["/", "/lessons/?path=a-path-that-is-gone"])
def test_the_main_path_is_followed_until_another_is_chosen(own_content, visited):
    [path] = own_content.glob("*/course.yaml")
    path.write_text(f"{path.read_text()}main_path: backwards\n")
    client = Client()

    client.get(visited)

    assert 'href="/lessons/second/a-number/">Start here: Backwards' in compact(client.get("/").text)


def test_the_course_page_begins_with_the_progress_and_the_next_lesson(choice_lesson, number_lesson):
    client = Client()
    client.post("/lessons/first/one-choice/hint/")
    finish(Learner.objects.get().id, choice_lesson)

    top = compact(client.get("/lessons/").content.decode()).partition('class="module"')[0]

    assert f"<b>1 of {len(catalogue.current().lessons)}</b>" in top
    assert "Continue with" in top and f'href="{number_lesson.url}"' in top
    assert all(f'href="/{page}/"' in top for page in ("glossary", "review"))


def test_continue_leads_to_the_lesson_that_was_left_half_done(number_lesson):
    client = Client()
    client.post("/lessons/second/a-number/hint/")
    assert LessonProgress.objects.update(step=Step.ACT) == 1

    assert f'class="button primary" href="{number_lesson.url}"' in compact(client.get("/lessons/").text)


def test_the_prediction_is_printed_once(choice_lesson):
    choice = choice_lesson.predict.question.choices[0].text

    page = (
        Client().post("/lessons/first/one-choice/predict/", {"choice": choice}, follow=True).content.decode()
    )

    always_shown = re.sub(r'<form.*?</form>|<p class="because-text.*?</p>', "", page, flags=re.DOTALL)
    assert always_shown.count(choice.removesuffix(".")) == 1


def test_lesson_is_readable_without_javascript():
    page = Client().get("/lessons/first/one-choice/").content.decode()

    assert "Why three members and not four?" in page
    assert 'Cut the power of <span class="word-whole">worker-1</span>.' in page
    assert 'action="/lessons/first/one-choice/predict/"' in page
    assert 'action="/lessons/first/one-choice/hint/"' in page
    assert "Show hint 1 of 3" in page and "Look at the timers." not in page


def test_the_answers_are_not_in_the_page():
    page = Client().get("/lessons/first/one-choice/").content.decode()

    assert "A majority of four is three." not in page
    assert "more-is-safer" not in page
    assert "fault power_off" not in page


def test_the_right_answer_is_shown_only_after_the_last_try(choice_lesson):
    quiz = choice_lesson.quizzes[0]
    wrong = next(
        index for index, choice in enumerate(quiz.choices) if choice.misconception == "more-is-safer"
    )

    right = next(index for index, choice in enumerate(quiz.choices) if choice.is_right)
    client, address = Client(), "/lessons/first/one-choice/answer/why-odd/"

    first, last, accepted = (
        compact(client.post(address, {"choice": choice}, headers={"HX-Request": "true"}).content.decode())
        for choice in (wrong, wrong, right)
    )

    assert first.lstrip().startswith('<div class="strip"')
    assert (
        "Not quite." in first and " checked" not in first.partition('class="quiz"')[2].partition("</form>")[0]
    )
    assert quiz.because not in first
    assert "The right answer is now selected." in last and f'value="{right}" required checked' in last
    assert quiz.because in accepted and "Right." not in accepted


@pytest.mark.parametrize("choice", ["", "9", "-1", "x", "1e3"])
def test_a_choice_that_is_not_offered_is_refused(choice):
    client = Client()
    response = client.post("/lessons/first/one-choice/answer/why-odd/", {"choice": choice}, follow=True)

    assert response.status_code == 200
    assert "Choose an answer first." in response.content.decode()


@pytest.mark.parametrize("number", ["", "-1", "481", "x"])
def test_a_number_outside_its_scale_is_refused(number):
    Client().post("/lessons/second/a-number/predict/", {"number": number})
    assert not Prediction.objects.exists()


def test_reading_writes_no_progress():
    Client().get("/lessons/first/one-choice/")

    assert not Learner.objects.exists()


def test_an_unknown_lesson_says_what_to_do_next():
    response = Client().get("/lessons/first/nothing/")

    assert response.status_code == 404
    assert "are kept" in response.content.decode()


@pytest.mark.parametrize("card", ["", "-1", "10", "x", "1e3"])
def test_invalid_card_is_refused(card):
    fields = {"question": "1", "card": card}
    response = Client().post("/lessons/first/one-choice/explain/", fields, follow=True)

    assert response.status_code == 200
    assert not ChainAttempt.objects.exists()


def test_the_page_does_not_tell_the_order_of_the_cards(choice_lesson):
    client = Client()
    client.get("/lessons/first/one-choice/")
    client.post("/lessons/first/one-choice/predict/", {"choice": "The pods move."})
    owner = Prediction.objects.get().learner_id
    wrong = {"message": "Wrong.", "because": ["secret ", {"at": 777, "after": 7_000_000}]}
    steps = [
        {"message": f"Step {at}.", "moment": {"at": at, "after": at}, "place": 3 - at, "needs": []}
        for at in range(1, 4)
    ]
    progress.pass_task(owner=owner, lesson=choice_lesson, task="cut-it", cards=[wrong, *steps])
    question = str(ChainAttempt.objects.get().pk)

    before = client.get("/lessons/first/one-choice/strip/").content.decode()
    client.post("/lessons/first/one-choice/explain/", {"question": question, "card": ["0", "1", "2", "3"]})
    after = client.get("/lessons/first/one-choice/strip/").content.decode()

    assert all(card["message"] in before for card in (wrong, *steps))
    assert "secret" not in before and "data-go" not in before
    assert "secret" in after and 'data-go="777">+7 s<' in compact(after) and after.count("data-go") == 1


def test_hints_open_one_at_a_time_by_plain_forms():
    client = Client()
    client.get("/lessons/first/one-choice/")
    pages = [client.post("/lessons/first/one-choice/hint/", follow=True).content.decode() for _ in range(2)]

    assert "Look at the timers." in pages[0] and "Click the machine." not in pages[0]
    assert "when you look at the timers" in pages[0]
    assert "The next hint opens after a minute" in pages[1]
    assert "Click the machine." not in pages[1]


@pytest.mark.usefixtures("german")
@pytest.mark.parametrize("part", ["opening", "explanation", "sources"])
def test_lesson_text_is_cached_per_language_and_warmed_up(part, number_lesson):
    fragments = caches["template_fragments"]
    of_english, of_german = (
        make_template_fragment_key(part, [number_lesson.number, language]) for language in ("en", "de")
    )

    for _ in islice(warming.warm_up([number_lesson]), 4):  # the four parts
        pass
    made = fragments.get(of_english)
    fragments.set(of_english, "<p>What was kept.</p>")
    url = f"/lessons/{number_lesson.module_slug}/{number_lesson.slug}/"
    client = Client()
    client.get("/")
    progress.record_act(owner=client.session["owner"], lesson=number_lesson)  # now it has its sources
    english = client.get(url).content.decode()
    german = client.get(url, headers={"accept-language": "de"}).content.decode()

    assert made.strip()
    assert "<p>What was kept.</p>" in english
    assert "<p>What was kept.</p>" not in german and fragments.get(of_german).strip() in german


@pytest.mark.usefixtures("german")
@pytest.mark.parametrize("language", ["en", "de"])
def test_empty_strip_is_cached_with_csrf_token_of_each_page(language):
    url, tokens = "/lessons/first/one-choice/", set()
    for _ in range(2):
        client = Client(headers={"accept-language": language})
        page = client.get(url).content.decode()
        strip = page[page.index('id="strip"') : page.index('<div class="step-role"')]
        sent = set(re.findall(r'name="csrfmiddlewaretoken" value="([^"]+)"', strip))
        fresh = client.get(f"{url}strip/").content.decode()
        its_own = re.findall(r'name="csrfmiddlewaretoken" value="([^"]+)"', fresh)

        assert len(sent) == 1 and len(its_own) == strip.count("csrfmiddlewaretoken") > 1
        assert strip.replace(sent.pop(), its_own[0]).strip() in fresh.replace("\r", "")
        tokens.add(its_own[0])
    assert len(tokens) == 2


def test_strip_with_progress_is_not_cached():
    url, client = "/lessons/first/one-choice/", Client()
    before = client.get(url).content.decode()

    client.post(f"{url}hint/")

    assert "Look at the timers." not in before
    assert "Look at the timers." in client.get(url).content.decode()


@pytest.mark.needs("Graphviz")
def test_every_shipped_lesson_can_be_read_without_javascript(client, settings):
    settings.LESSON_CONTENT = catalogue.CONTENT
    for lesson in catalogue.current().lessons:
        page = client.get(lesson.url).text

        assert escape(lesson.title) in page, lesson.number
        if lesson.predict:
            assert f'action="{lesson.url}predict/"' in page, lesson.number
        if lesson.task:
            assert "needs JavaScript" in page, lesson.number
