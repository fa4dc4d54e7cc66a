"""The reference pages of the components, and the map of the course."""

import re

import pytest
from django.test import Client

from courses import catalogue
from courses.catalogue import components
from courses.catalogue.document import LessonError
from courses.learning.course_map import map_of
from courses.models import Step
from k8sarch.cluster import Cluster, ClusterSpec, RequestFailed, TerminalPrinted, parse_command, seconds
from k8sarch.components import COMPONENTS
from tests.support.markup import compact


@pytest.fixture
def course(settings):
    settings.LESSON_CONTENT = catalogue.CONTENT
    return catalogue.current().course


def test_each_lesson_is_on_exactly_one_tile(course):
    tiles = map_of(course, {}, set(), None).tiles

    assert sorted(lesson.number for tile in tiles for lesson in tile.states) == sorted(
        lesson.number for lesson in course.lessons
    )
    assert [tile.module.number for tile in tiles if tile.component is None] == [0, 6, 7, 8, 9]


def test_a_tile_shows_the_progress_and_the_next_lesson(course):
    steps = {"2.1": Step.DONE, "2.3": Step.ACT}

    tiles = map_of(course, steps, {"2.2"}, catalogue.current().numbered("2.3")).tiles

    [tile] = [tile for tile in tiles if tile.is_next]
    assert (tile.key, tile.done) == ("etcd", 1)
    assert [*tile.states.values()][:5] == ["new", "done", "known", "started", "new"]


@pytest.mark.django_db
def test_a_course_without_components_has_a_tile_for_each_module():
    page = compact(Client().get("/course/").text).partition('class="course-more"')[0]

    assert re.findall(r'<b lang="en">(\w+)</b>', page) == ["First", "Second"]
    assert Client().get("/components/etcd/").status_code == 404


@pytest.mark.django_db
@pytest.mark.parametrize("key", COMPONENTS)
def test_the_map_leads_to_the_page_and_the_page_to_its_lessons(course, key):
    component = course.components[key]

    page = Client().get(f"/components/{key}/").text

    assert f'href="/components/{key}/"' in Client().get("/course/").text
    assert component.lessons and all(f'href="{lesson.url}"' in page for lesson in component.lessons)
    assert not any(lesson.incident for lesson in component.related), "that would tell its cause"


def test_a_mistake_is_reported_with_its_line(course, tmp_path):
    text = (catalogue.CONTENT / course.slug / "components.yaml").read_text(encoding="utf-8")
    path = tmp_path / "components.yaml"
    path.write_text(text.replace('lessons: ["5.2"]', 'lessons: ["5.99"]'), encoding="utf-8")

    with pytest.raises(LessonError, match=r"there is no lesson 5\.99") as raised:
        components.read(path, catalogue.current().by_number)

    assert "5.2" in text.splitlines()[raised.value.line - 1]


def printed_after(cluster: Cluster, line: str, wait: int = 1) -> str:
    """Run a command and then `wait` seconds, and return what the terminal printed."""
    cluster.take_changes()
    cluster.execute(parse_command(line))
    cluster.run(cluster.now + seconds(wait))
    return "".join(
        each.fact.text for each in cluster.take_changes() if isinstance(each.fact, TerminalPrinted)
    )


@pytest.mark.slow
@pytest.mark.parametrize(
    ("key", "output", "waiting", "not_ready", "requests_fail"),
    [
        ("api-server", "Unable to connect", 0, 0, False),
        ("etcd", "Error from server", 0, 0, False),
        ("scheduler", "scaled", 2, 0, False),
        ("controller-manager", "scaled", 0, 0, False),
        ("kubelet", "scaled", 2, 7, True),
        ("runtime", "scaled", 2, 7, False),
        ("kube-proxy", "restarted", 0, 0, True),
    ],
)
def test_the_experiment_shows_what_the_page_says(course, key, output, waiting, not_ready, requests_fail):
    cluster = Cluster(ClusterSpec(seed=7))
    cluster.run(seconds(30))
    printed_after(cluster, f"fault switch_off process={key}")
    wait = 61 if key == "etcd" else 1  # a read waits for etcd until it times out

    assert output in printed_after(cluster, course.components[key].experiment.command, wait)
    cluster.run(cluster.now + seconds(60))

    assert any(isinstance(each.fact, RequestFailed) for each in cluster.take_changes()) is requests_fail
    assert printed_after(cluster, "kubectl get pods -n shop").count("0/1") == waiting
    assert printed_after(cluster, "kubectl get nodes").count("NotReady") == not_ready
