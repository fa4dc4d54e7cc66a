"""Design challenges: only a good design passes, and its test can be shared and replayed."""

import pytest
from asgiref.sync import sync_to_async
from django.test import AsyncClient

from courses import catalogue
from courses.catalogue.proofs import prove
from courses.learning.challenges import challenge_of
from courses.models import LessonProgress, Step
from k8sarch.cluster import parse_command
from k8sarch.sandbox import api as sandboxes
from k8sarch.sandbox.checks.experiments import Metric, Recording
from k8sarch.sandbox.models import SandboxRecord
from k8sarch.sandbox.storage.cache import cache
from tests.support.sampling import sample
from tests.support.sandboxes import wait_for_jobs

NUMBERS = [lesson.number for lesson in catalogue.current().lessons if challenge_of(lesson)]
LESSON = catalogue.current().numbered("1.7")
CHALLENGE = challenge_of(LESSON)
HTMX = {"HX-Request": "true"}


def test_every_module_ends_with_a_challenge():
    assert [module.lessons[-1].number for module in catalogue.current().course.modules] == NUMBERS


@pytest.mark.slow
@pytest.mark.parametrize("number", NUMBERS)
def test_reference_passes_while_nothing_a_wrong_design_and_a_cheat_fail(number):
    """The right designs are always played, and the others for a sample of the challenges."""
    challenge = challenge_of(catalogue.current().numbered(number))
    names = {"solution"}
    if number in sample(NUMBERS, every=3):
        names |= {"cheat", "nothing", "wrong"}

    results = prove(challenge.variant, {*names, "another"}, challenge)

    assert [str(result) for result in results if not result.is_expected] == []
    assert names <= {result.name for result in results}


@pytest.mark.parametrize(
    ("changed", "score"),
    [({}, 100), ({"cost": [160]}, 125), ({"cost": [300]}, 48), ({"works": [0], "cost": [0]}, 0)],
)
def test_score_rewards_a_low_cost_only_if_all_goals_are_met(changed, score):
    series = {"works": [1], "new": [3], "lab": [2], "read": [0], "cost": [200]}

    assert CHALLENGE.score(Recording(series | changed), Recording(series)) == score


@pytest.mark.parametrize(
    ("statistic", "goal", "second"),
    [
        ("percent", {"at_least": 99}, 3),
        ("percent", {"at_least": 99, "during": 1}, 5),
        ("min", {"at_least": 2}, 2),
        ("max", {"at_most": 2}, 4),
        ("total", {"at_most": 2}, 2),
        ("max", {"at_least": 9}, 6),
        ("last", {"at_most": 0}, 6),
    ],
)
def test_failure_is_at_the_second_that_shows_it(statistic, goal, second):
    recording = Recording({"pods": [2, 1, 0, 3, 0, 1]}, [(3, "A worker dies.")])

    assert Metric("name", "Label", "pods", statistic, **goal).find_failure(recording) == second


async def result_after(client: AsyncClient, *lines: str) -> tuple[str, LessonProgress]:
    """Give these commands in the learner's cluster and test it. Returns the steps and the progress."""
    await client.get(LESSON.url)
    owner, address = await sync_to_async(lambda: client.session["owner"])(), f"{LESSON.url}design/test/"
    record = await sync_to_async(sandboxes.get_or_create_for_lesson)(
        owner, LESSON.number, LESSON.title, LESSON.own_cluster
    )
    for line in lines:
        await sandboxes.execute(record.id, parse_command(line))
    await client.post(address, headers=HTMX)
    await wait_for_jobs()
    return (await client.get(address, headers=HTMX)).text, await LessonProgress.objects.aget(learner=owner)


@pytest.mark.slow
@pytest.mark.django_db(transaction=True)
async def test_good_design_completes_the_lesson_and_a_cheat_scores_nothing():
    client = AsyncClient()
    passed, progress = await result_after(client, *CHALLENGE.variant.solution)
    assert progress.step == Step.DONE and "The reference design</summary>" in passed

    cheated, progress = await result_after(client, *CHALLENGE.cheat)
    assert "Score 0. These rules are not met" in cheated and "data-run=" not in cheated
    assert progress.blocks[CHALLENGE.key]["best"]["score"] == 100
    assert [score for _at, score in progress.blocks[CHALLENGE.key]["records"]] == [100]


@pytest.mark.slow
@pytest.mark.django_db(transaction=True)
async def test_shared_replay_has_the_outage_of_the_test():
    learner, stranger = AsyncClient(), AsyncClient()
    await learner.post(f"{LESSON.url}blocks/{CHALLENGE.key}/")  # claims that it is done
    page, progress = await result_after(learner, "kubectl create namespace mine")
    state = progress.blocks[CHALLENGE.key]
    address = f"/designs/{state['token']}/"
    assert address in page and not state["is_done"] and "create quota" not in page

    tested = (await learner.get(f"{LESSON.url}design/frames/")).json()
    cache.memory.clear()
    while (replayed := await stranger.get(f"{address}frames/")).status_code == 202:
        await wait_for_jobs()
    works = Recording.from_plain(state["best"]["recording"]).series["works"]
    assert replayed.json() == tested
    assert {41, works.index(0) + 1} <= {frame["second"] for frame in tested[0]["frames"]}
    assert "The first failure, after 41 s." in (await stranger.get(address)).text  # the Secret is printed
    assert await SandboxRecord.objects.acount() == 1

    assert (await stranger.get(f"/designs/{progress.pk}.forged/")).status_code == 404
    await progress.adelete()
    assert (await stranger.get(address)).status_code == 404
