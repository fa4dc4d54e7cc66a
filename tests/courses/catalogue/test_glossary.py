"""Words of the glossary: a button at the first use, a pop-up, and all of them at the lesson's end."""

import pytest
from django.urls import reverse
from django.utils.html import escape

from courses import catalogue
from courses.catalogue import glossary, lesson_file
from courses.catalogue.document import LessonError
from courses.catalogue.glossary import Glossary
from courses.catalogue.lesson import Word

POD, NODE = Word("pod", "It runs."), Word("node", "It carries.")
NODE_SELECTOR = Word("node selector", "It looks.")
LOG = Word("log", "A list.")
FRONT = "---\ntitle: T\nminutes: 5\ncluster: small\nscene: cluster\ngoal: G\nsources: S\n---\n"


def parse_lesson(body: str, *terms: Word, everyday: tuple[Word, ...] = ()):
    words = Glossary.model_construct(terms=terms, everyday=everyday)
    return lesson_file.parse(
        FRONT + body, path="lesson.md", number="0.1", slug="a", module_slug="m", glossary=words
    )


def test_the_first_use_of_a_term_is_a_button_and_later_ones_are_not():
    lesson = parse_lesson("Two Pods and a pod.", POD)

    button = '<button type="button" class="gloss" popovertarget="word-pod">Pods</button>'
    assert f"Two {button} and a pod." in lesson.parts[0].html
    assert lesson.words == (POD,)


def test_longest_term_is_marked_whole():
    lesson = parse_lesson("The node selector sees a node.", NODE, NODE_SELECTOR)

    assert ">node selector</button> sees a <button" in lesson.parts[0].html
    assert lesson.words == (NODE, NODE_SELECTOR)


@pytest.mark.parametrize("body", ["## A pod", "`pod`", "[pod](shape:pods/shop/web)", "a pod-like thing"])
def test_headings_code_links_and_other_words_are_left_alone(body):
    assert parse_lesson(body, POD).words == ()


def test_an_everyday_word_is_a_term_only_in_bold():
    assert parse_lesson("Keep a log.", everyday=(LOG,)).words == ()
    assert parse_lesson("It is a **log**.", everyday=(LOG,)).words == (LOG,)


def test_a_glossary_without_its_sections_is_refused(tmp_path):
    (tmp_path / "glossary.yaml").write_text("pod: It runs.\n")

    with pytest.raises(LessonError, match="unknown key"):
        glossary.read(tmp_path / "glossary.yaml")


def test_every_term_of_the_real_glossary_is_a_sentence(settings):
    words = glossary.read(catalogue.CONTENT / "glossary.yaml")

    for word in (*words.terms, *words.everyday):
        assert word.message.endswith(".") and len(word.message.split()) > 4, word.term


def test_lesson_page_explains_terms_without_javascript(client, db, settings):
    settings.LESSON_CONTENT = catalogue.CONTENT
    lesson = catalogue.current().numbered("6.1")
    html = client.get(reverse("courses:lesson", args=[lesson.module_slug, lesson.slug])).content.decode()

    assert {"Lease", "taint", "ReplicaSet"} <= {word.term for word in lesson.words}
    for word in lesson.words:
        assert html.count(f'popovertarget="{word.element_id}"') == 1
        assert " ".join(html.split()).count(f'id="{word.element_id}" popover') == 1
        assert escape(word.message) in html
