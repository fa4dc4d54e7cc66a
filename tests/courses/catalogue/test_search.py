"""The search: a short answer, and then a few places."""

import re
from concurrent.futures import ThreadPoolExecutor

import pytest

from courses import catalogue
from courses.catalogue.passages import list_passages
from courses.catalogue.search import PLACES_MAX, find


@pytest.fixture(autouse=True)
def real_course(settings):
    settings.LESSON_CONTENT = catalogue.CONTENT


@pytest.mark.parametrize(
    ("query", "answer", "number"),
    [
        ("what is a pod", "smallest thing", "0.0"),
        ("how do I expose my app to the internet", "LoadBalancer", "5.10"),
        ("my container keeps restarting", "CrashLoopBackOff", "0.5"),
        ("deployment vs statefulset", "interchangeable", "4.4"),
        ("docker compose", "Compose file", "1.3"),
        ("how do I deploy my flask app", "kubectl create deployment", "0.1"),
        ("why is my pod pending", "no node can take", "3.2"),
        ("can't reach my service", "endpoints", "5.7"),
        ("where to put passwords", "Secret", "5.5"),
        ("roll back", "rollout undo", "0.3"),
        ("OOM", "memory limit", "5.4"),
        ("PVCs", "PersistentVolumeClaim", "4.4"),
        ("403", "no rule allows", "1.2"),
        ("taint", "A mark on a node", "3.3"),
        ("kublet", "runs on every node", "5.1"),
        ("kube-apiserver", "Serves the Kubernetes API", "Reference"),
    ],
)
def test_a_plain_question_gets_an_answer_and_its_lesson(query, answer, number):
    found = find(query)

    assert answer in found.match.answer.text
    assert found.places[0].page.label == number
    assert len(found.places) <= PLACES_MAX


@pytest.mark.parametrize(
    ("query", "url"),
    [
        ("10250", "/components/kubelet/#ports"),
        ("--node-monitor-grace-period", "/components/controller-manager/#flags"),
        ("ingress", "/practice/tasks/route-with-an-ingress/"),
    ],
)
def test_other_pages_are_found(query, url):
    assert url in [place.url for place in find(query).places]


@pytest.mark.django_db
@pytest.mark.parametrize("number", ["0.0", "0.5"])
def test_a_place_links_to_a_step_that_exists(client, number):
    lesson = catalogue.current().numbered(number)
    passages = [each for each in list_passages(catalogue.current()) if each.page.url == lesson.url]
    steps = {each.anchor.removeprefix("?view=page#") for each in passages if each.anchor}

    page = client.get(lesson.url, {"view": "page"}).text

    assert steps and steps <= set(re.findall(r'\bid="([^"]+)"', page))


@pytest.mark.django_db
@pytest.mark.parametrize(
    ("query", "shown"),
    [
        ("helm", "No lesson covers this."),
        ("terraform with kubernetes", "does not seem to cover this"),
        ("<script>", 'value="&lt;script&gt;"'),
    ],
)
def test_the_page_says_what_the_course_lacks_and_escapes_the_query(client, query, shown):
    assert shown in client.get("/search/", {"q": query}).text


def test_any_input_is_safe_from_any_thread():
    queries = [
        "",
        '"',
        "pod* OR NEAR(a b) NOT -^words:",
        "\0\ud800",
        "что такое под",
        "容器 ½ İ",
        "pod " * 10_000,
    ]
    expected = [find(query) for query in queries]

    with ThreadPoolExecutor(4) as pool:
        assert list(pool.map(find, queries)) == expected


def test_only_the_opening_of_an_incident_is_searched():
    incidents = {lesson.url for lesson in catalogue.current().lessons if lesson.incident}
    anchors = {each.anchor for each in list_passages(catalogue.current()) if each.page.url in incidents}

    assert anchors and all(not anchor or "#start" in anchor for anchor in anchors)


def test_a_question_in_an_own_lesson_is_found_after_a_reload(own_content):
    path = min(own_content.glob("*/*/*.md"))
    assert find("zebra").match is None

    question = "questions: [{ask: 'Is it a zebra?', answer: A horse.}]"
    path.write_text(path.read_text().replace("---\n", f"---\n{question}\n", 1))
    catalogue.reload(own_content)

    assert find("zebras").match.answer.text == "A horse."


@pytest.mark.django_db
def test_the_glossary_lists_the_terms(client):
    assert "<dt>taint</dt>" in client.get("/glossary/").text
