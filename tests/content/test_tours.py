"""Guided tours: the block, what their recordings show, and the page without JavaScript."""

import json

import pytest
from asgiref.sync import sync_to_async

from courses import catalogue
from courses.catalogue import tour
from courses.catalogue.document import LessonError
from courses.catalogue.lesson_file import read_block
from courses.models import LessonProgress, Step
from k8sarch.cluster import CommandError
from k8sarch.components import COMPONENTS, NAMES, named_by
from k8sarch.sandbox.engine.jobs.tours import record_tour
from k8sarch.sandbox.models import SandboxRecord
from k8sarch.sandbox.storage import store
from tests.support.scenes import recorded_steps

SMALL = {"control_planes": 1, "workers": 1, "app": "none"}
TOURS = [lesson.number for lesson in catalogue.current().lessons if lesson.form == "tour"]


def tables_of(number):
    return [recorded["frames"][-1]["projection"]["tables"] for _step, recorded in recorded_steps(number)]


def test_every_module_opens_with_a_tour():
    assert {module.lessons[0].form for module in catalogue.current().course.modules} == {"tour"}


@pytest.mark.slow
@pytest.mark.parametrize("number", TOURS)
def test_every_step_of_a_tour_is_recorded(number):
    assert [step.title for step, recorded in recorded_steps(number) if not recorded["frames"]] == []


def test_first_lesson_neither_names_nor_runs_a_component_before_it_is_added():
    added = set()
    for (step, _recorded), tables in zip(recorded_steps("0.0"), tables_of("0.0"), strict=True):
        added |= set(step.adds)
        text = " ".join((*step.say, step.ask, *(f"{each.text} {each.reply}" for each in step.guesses)))
        working = {
            row["program"]
            for row in tables["components"].values()
            if row["running"] and not row["frozen"]
            if row["machine"] in added or row["program"] not in ("kubelet", "runtime")
        }

        assert {named_by(name).key for name in NAMES.finditer(text)} <= added, step.title
        assert COMPONENTS.keys() & step.adds <= working & COMPONENTS.keys() <= added, step.title
    assert {component.key for component, _job in step.recall} == COMPONENTS.keys() <= added


@pytest.mark.parametrize(
    ("number", "served"), [("0.0", "+-+-------+++++"), ("6.0", "+~~++"), ("7.0", "++++++")]
)
def test_visitors_are_served_in_the_steps_that_say_so(number, served):
    rates = [tables["metrics"]["shop"]["success"] for tables in tables_of(number)]

    assert "".join({100: "+", 0: "-"}.get(rate, "~") for rate in rates) == served


def test_each_request_of_the_api_tour_gets_further():
    shown = [
        each["frames"][-1]["tables"]["request"]["shown"] for step, each in recorded_steps("1.0") if step.typed
    ]

    assert [request["code"] for request in shown] == [401, 403, 404, 422, 201]


@pytest.mark.slow
@pytest.mark.django_db(transaction=True)
async def test_exploring_opens_the_cluster_of_the_step_in_the_place_of_the_lesson(async_client):
    address = f"{catalogue.current().numbered('1.0').url}tour/explore/"
    await async_client.post(address, {"step": 0})
    response = await async_client.post(address, {"step": 3})

    record = await SandboxRecord.objects.aget()
    tape = await sync_to_async(store.load_shown_tape)(record.id)
    assert (response.url, record.kind) == (f"/sandboxes/{record.id}/", SandboxRecord.LESSON)
    assert tape.play(record.position).digest == recorded_steps("1.0")[3][1]["digest"]


def test_each_wait_ends_in_a_frame_of_its_own_instant():
    lines = (
        "$ echo hi",
        "kubectl run a --image=nginx",
        "until *pod default/a: created*",
        "until *pod default/a: bound*",
    )

    [step] = json.loads(record_tour(SMALL, (), [(lines, "cluster", "")]))

    assert [each["projection"]["tables"]["pods"]["default/a"]["node"] for each in step["frames"]] == [
        "",
        "worker-1",
    ]
    assert step["terminal"] == [["echo hi", "hi"]]


def test_waiting_for_what_never_happens_is_an_error():
    with pytest.raises(CommandError, match="Nothing matched 'a miracle'"):
        record_tour(SMALL, ["until a miracle"], [])


@pytest.mark.parametrize(
    ("more", "message"),
    [
        ("ask: Why", "'right' is missing"),
        ("recall: {docker: Who}", "unknown component 'docker'"),
        ("scene: x", "unknown scene"),
    ],
)
def test_mistake_in_a_step_is_reported_with_its_line(more, message):
    with pytest.raises(LessonError, match=f"a.md:13: {message}"):
        read_block("tour", "", f"steps:\n- {{title: A, say: a}}\n- {{title: B, say: b, {more}}}", "a.md", 10)


@pytest.mark.django_db
def test_tour_can_be_read_and_finished_without_javascript(client):
    lesson = catalogue.current().numbered("0.0")
    page = client.get(lesson.url).text
    assert all(step.title in page for step in tour.tour_of(lesson).steps)

    client.post(f"{lesson.url}blocks/tour/")
    for quiz in lesson.quizzes:
        right = [choice.is_right for choice in quiz.choices].index(True)
        client.post(f"{lesson.url}answer/{quiz.name}/", {"choice": right})

    assert LessonProgress.objects.get().step == Step.DONE


@pytest.mark.django_db
def test_only_an_existing_step_is_remembered(client):
    url = catalogue.current().numbered("0.0").url

    codes = [client.post(f"{url}tour/step/", {"step": step}).status_code for step in ("3", "99", "-1", "")]

    assert codes == [204, 400, 400, 400]
    assert 'data-saved-step="3"' in client.get(url).text
    assert client.get(f"{catalogue.current().numbered('0.1').url}tour/").status_code == 404
