"""The wall: the order of tiles, their glyphs and their sparklines."""

from dataclasses import replace
from datetime import timedelta

import pytest
from asgiref.sync import sync_to_async
from django.utils import timezone

from courses.classroom import classes, live, presence
from courses.classroom.consumers import LiveClassConsumer, seconds_until_update, updating, wall_period
from courses.classroom.wall.glyph import GLYPH_WIDTH, boxes
from courses.classroom.wall.sparklines import SPARK_WIDTH, SPARKLINE_POINTS, STEP, WINDOW, Sparklines
from courses.classroom.wall.tiles import wall_of
from courses.learning import progress, reports
from courses.models import Hand, LessonProgress, Step
from courses.templatetags.walls import steps_bar
from k8sarch.sandbox import api as sandboxes
from k8sarch.sandbox.models import SandboxRecord
from tests.courses.sockets import open_socket, receive_kind

pytestmark = pytest.mark.django_db


@pytest.fixture
def room(room, choice_lesson):
    """Only a class that works alone has a wall."""
    live.teach(classroom=room, lesson=choice_lesson, is_lecture=False)
    return room


def learner(room, number: int, nickname: str) -> str:
    owner = f"{number:032x}"
    classes.join(owner=owner, code=room.join_code, nickname=nickname)
    return owner


def since(owner: str, **ago: float) -> None:
    LessonProgress.objects.filter(learner_id=owner).update(progressed_at=timezone.now() - timedelta(**ago))


def test_tiles_are_ordered_by_last_progress_with_finished_last(room, choice_lesson):
    quiz = choice_lesson.quizzes[0]
    right = next(index for index, choice in enumerate(quiz.choices) if choice.is_right)
    quick, slow, done, newcomer = (
        learner(room, n, name) for n, name in enumerate(["Quick", "Slow", "Done", "New"])
    )
    for owner in (quick, slow, done):
        progress.open_lesson(owner=owner, lesson=choice_lesson)
    progress.commit_prediction(owner=done, lesson=choice_lesson, choice="The pods move.")
    progress.pass_task(owner=done, lesson=choice_lesson, task="cut-it")
    progress.answer_quiz(owner=done, lesson=choice_lesson, quiz=quiz, choice=right)
    since(quick, seconds=30)
    since(slow, minutes=9)
    since(done, minutes=20)

    wall = wall_of(room)

    assert [tile.row.nickname for tile in wall.tiles] == ["Slow", "Quick", "New", "Done"]
    assert [tile.progress_age for tile in wall.tiles] == ["9 min ago", "30 s ago", "not started", ""]
    assert wall.numbers.finished == 1
    assert dict(wall.numbers.at_step)[Step.PREDICT] == 2
    assert newcomer


@pytest.mark.django_db(transaction=True)
async def test_slow_learner_is_stuck_only_while_present(room, join, choice_lesson):
    quick, slow, gone = [await sync_to_async(join)(room, name) for name in ("Quick", "Slow", "Gone")]
    url = f"/ws/lessons/{choice_lesson.module_slug}/{choice_lesson.slug}/"
    sockets = []
    for client, minutes in ((quick, 0), (slow, choice_lesson.minutes / 2), (gone, 60)):
        sockets.append(await open_socket(url, client))
        await sockets[-1].send_json_to({"do": "hello", "since": None})
        await receive_kind(sockets[-1], "projection")
        await sync_to_async(lambda ago=minutes, who=client: since(who.session["owner"], minutes=ago))()
    await sockets.pop().disconnect()

    wall = await sync_to_async(wall_of)(room)

    assert [tile.row.nickname for tile in wall.tiles] == ["Slow", "Gone", "Quick"]
    assert [tile.is_stuck for tile in wall.tiles] == [True, False, False]
    assert wall.tiles[0].progress_age.startswith("stuck, ")
    for socket in sockets:
        await socket.disconnect()


def test_tile_shows_age_and_message_of_hand(room, signed_in, join):
    join(room, "Amara")
    question = "Why does nobody notice that the worker has lost its power, and who would have to tell them?"
    hand = room.memberships.get().hands.create(message=question)
    at_first = wall_of(room).tiles[0].hand_up
    Hand.objects.filter(pk=hand.pk).update(raised_at=timezone.now() - timedelta(minutes=4, seconds=30))

    page = signed_in.get(f"/teach/classes/{room.pk}/live/").content.decode()

    assert at_first == "< 1 min"
    assert " 4 min" in page
    assert "Why does nobody notice that the worker has lost its power, and …" in page


def test_wall_has_those_of_the_live_group_who_are_present_or_have_raised_a_hand(room):
    for number, nickname in enumerate(["Here", "Left", "Asked", "Other group"]):
        owner = learner(room, number, nickname)
        if nickname in ("Left", "Asked"):
            presence.expect_learner(owner, seconds=0)
    room.memberships.get(nickname="Asked").hands.create()
    room.memberships.filter(nickname="Other group").update(group="B")
    room.live_group = "A"

    assert [tile.row.nickname for tile in wall_of(room).tiles] == ["Here", "Asked"]


def test_a_misconception_shows_until_it_is_corrected(room, choice_lesson):
    owner = learner(room, 1, "Amara")
    quiz = choice_lesson.quizzes[0]
    wrong, right = (
        next(index for index, choice in enumerate(quiz.choices) if choice.is_right is is_right)
        for is_right in (False, True)
    )

    progress.answer_quiz(owner=owner, lesson=choice_lesson, quiz=quiz, choice=wrong)
    before = reports.class_rows(room, [owner])[0].misconception
    progress.answer_quiz(owner=owner, lesson=choice_lesson, quiz=quiz, choice=right)

    assert before in {"more-is-safer", "even-is-illegal"}
    assert reports.class_rows(room, [owner])[0].misconception == ""


def test_sparkline_ends_at_right_edge():
    sparks = Sparklines()
    for number in range(SPARKLINE_POINTS + 20):
        points = sparks.record("a", number * 1_000_000, 100.0 if number % 2 else 0.0).split()

    assert len(points) <= SPARKLINE_POINTS + 2
    assert points[-1] == f"{SPARK_WIDTH:.1f},2.0"


def test_sparkline_uses_cluster_time():
    sparks = Sparklines()
    for at, success in ((0, 100), (WINDOW // 2, 100), (WINDOW // 2 + 1, 50), (WINDOW, 50)):
        points = sparks.record("a", at, success)

    assert points == f"0.0,2.0 40.0,2.0 40.0,12.0 {SPARK_WIDTH:.1f},12.0"


def test_rewinding_drops_later_points_of_sparkline():
    sparks = Sparklines()
    for at, success in ((0, 100), (60_000_000, 40), (70_000_000, 40)):
        sparks.record("a", at, success)

    assert sparks.record("a", 30_000_000, 100) == f"0.0,2.0 {SPARK_WIDTH:.1f},2.0"


@pytest.mark.parametrize(("control_planes", "workers"), [(1, 1), (3, 4), (5, 8)])
def test_every_machine_has_its_box_within_the_glyph(control_planes, workers):
    drawn = list(boxes([True] * control_planes, [True] * workers))

    assert len(drawn) == control_planes + workers
    assert all(box.x >= 0 and box.x + box.width <= GLYPH_WIDTH and box.width > 3 for box in drawn)


def test_sparkline_of_steady_cluster_does_not_change():
    sparks = Sparklines()

    assert {sparks.record("a", look * STEP, 100.0) for look in range(SPARKLINE_POINTS * 2)} == {
        f"0.0,2.0 {SPARK_WIDTH:.1f},2.0"
    }


def test_the_wall_shows_the_lesson_worked_on_last_and_what_was_predicted_there(room, short_course):
    first, second = short_course.lessons[:2]
    amara, birk = learner(room, 1, "Amara"), learner(room, 2, "Birk")
    progress.open_lesson(owner=amara, lesson=second)
    progress.commit_prediction(owner=amara, lesson=first, choice="The pods move.")
    progress.commit_prediction(owner=birk, lesson=first, choice="The pods move.")
    progress.commit_prediction(owner=birk, lesson=second, number=10)

    rows = {row.nickname: row for row in reports.class_rows(room, [amara, birk])}

    assert {name: row.lesson for name, row in rows.items()} == {"Amara": first, "Birk": second}
    assert rows["Amara"].prediction == "The pods move."
    assert rows["Birk"].prediction.startswith("10 ")


@pytest.mark.parametrize("now", [0.0, 7.04, 7.2, 7.26, 7.49])
def test_walls_update_together_at_most_twice_a_second(now):
    assert 0.25 <= seconds_until_update(now) < 0.75
    assert round((now + seconds_until_update(now)) / 0.5, 6) % 1 == 0


@pytest.mark.parametrize(("views", "period"), [(1, 0.5), (4, 2.0), (100, 3.0)])
def test_many_walls_are_updated_less_often(views, period):
    walls = [LiveClassConsumer() for _ in range(views)]
    for wall in walls:
        wall.cost = 0.008
    updating.update(walls)
    try:
        assert wall_period() == period
    finally:
        updating.clear()


def test_a_tile_shows_the_cluster_that_its_learner_used_last():
    owner = f"{1:032x}"
    for lesson in ("1.1", "1.2"):
        SandboxRecord.objects.create(owner=owner, kind=SandboxRecord.LESSON, lesson=lesson, name="x", spec={})
    SandboxRecord.objects.get(lesson="1.1").save()  # it is used again

    assert sandboxes.load_summaries([owner])[owner]["lesson"] == "1.1"


@pytest.mark.parametrize(("step", "drawn"), [(None, "....."), (Step.WATCH, "ddh.."), (Step.DONE, "ddddd")])
def test_the_bar_of_a_tile_shows_what_is_done_and_where_the_learner_is(step, drawn):
    marks = {"d": ' class="done"', "h": ' class="here"', ".": ' class="later"'}

    assert steps_bar(step) == "".join(f"<i{marks[each]}></i>" for each in drawn)


def test_a_tile_shows_the_lessons_cluster_while_another_tab_has_the_home_page():
    owner = f"{1:032x}"
    SandboxRecord.objects.create(owner=owner, kind=SandboxRecord.LESSON, lesson="1.1", name="x", spec={})
    SandboxRecord.objects.create(owner=owner, kind=SandboxRecord.HOME, name="Shop", spec={})
    SandboxRecord.objects.update(used_at=timezone.now())  # as both are written down each second

    assert sandboxes.load_summaries([owner])[owner]["lesson"] == "1.1"


@pytest.mark.parametrize(("rates", "answered"), [((None, None), None), ((None, 90), 90), ((0, 100), 50)])
def test_the_requests_answered_are_the_median_of_the_clusters(room, rates, answered):
    for number, nickname in enumerate(("Amara", "Birk")):
        learner(room, number, nickname)
    wall = wall_of(room)
    tiles = tuple(replace(tile, success=rate) for tile, rate in zip(wall.tiles, rates, strict=True))

    assert replace(wall, tiles=tiles).answered == answered
