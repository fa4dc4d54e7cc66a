"""The console: its socket, backpressure for slow pages, and its forms."""

import asyncio
import re

import pytest
from asgiref.sync import sync_to_async

from courses import rights
from courses.classroom import classes, live
from courses.classroom.console.consumers import WALL_UNACKNOWLEDGED_MAX
from courses.classroom.wall.tiles import wall_of
from courses.learning import progress
from tests.courses.classroom.class_state import control, read_page
from tests.courses.sockets import open_socket
from tests.support.timeouts import TIMEOUT

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.fixture
def two(room, choice_lesson):
    """Amara and Birk, who both opened the lesson of a class that works alone."""
    live.teach(classroom=room, lesson=choice_lesson, is_lecture=False)
    members = []
    for number, nickname in enumerate(["Amara", "Birk"]):
        members.append(classes.join(owner=f"{number:032x}", code=room.join_code, nickname=nickname))
        progress.open_lesson(owner=f"{number:032x}", lesson=choice_lesson)
    return members


async def receive_containing(socket, words: str) -> str:
    """Return the first message that contains `words`, and acknowledge each one before it."""
    async with asyncio.timeout(TIMEOUT):
        while True:
            text = await socket.receive_from(TIMEOUT)
            await socket.send_json_to({"seen": 1})
            if words in text:
                return text


def test_raised_hand_comes_first_until_it_is_lowered(room, two, signed_in):
    two[1].hands.create(message="Why <b>so</b>?")
    page = read_page(signed_in, room)

    assert [tile.row.nickname for tile in wall_of(room).tiles] == ["Birk", "Amara"]
    assert "Needs you (1)" in page and "Why &lt;b&gt;so" in page

    control(signed_in, room, f"members/{two[1].pk}/lower/")

    assert [tile.row.nickname for tile in wall_of(room).tiles] == ["Amara", "Birk"]
    assert "Needs you" not in read_page(signed_in, room)


def test_query_string_selects_learner(room, two, signed_in):
    page = read_page(signed_in, room, f"live/?learner={1:032x}")

    assert 'data-recipient="Birk"' in page
    assert f'ws-connect="/ws/classes/{room.pk}/?learner={1:032x}"' in page


@pytest.mark.parametrize("is_lecture", [False, True])
def test_ids_are_unique(room, two, signed_in, choice_lesson, is_lecture):
    """Otherwise the label of one field would focus another."""
    live.teach(classroom=room, lesson=choice_lesson, is_lecture=is_lecture)

    ids = re.findall(r' id="([^"]+)"', read_page(signed_in, room, f"live/?learner={1:032x}"))

    assert sorted(ids) == sorted(set(ids))


def test_unknown_learner_and_one_of_another_class_cannot_be_selected(room, other_room, two, signed_in):
    classes.join(owner="c" * 32, code=other_room.join_code, nickname="Carla")

    for learner in ("%3Cxss%3E", "f" * 400, "nobody", "c" * 32):
        page = read_page(signed_in, room, f"live/?learner={learner}")
        assert "data-recipient" not in page and "<xss>" not in page


async def test_only_changed_tile_and_new_order_are_sent(room, two, signed_in, choice_lesson):
    socket = await open_socket(f"/ws/classes/{room.pk}/", signed_in)
    first = await receive_containing(socket, 'id="wall"')
    await sync_to_async(progress.commit_prediction)(
        owner=f"{0:032x}", lesson=choice_lesson, choice="The pods move."
    )
    second = await receive_containing(socket, f'id="tile-{0:032x}"')
    order = second if 'id="wall-order"' in second else await receive_containing(socket, 'id="wall-order"')

    assert "Amara" in first and "Birk" in first
    assert 'id="wall"' not in second and f'id="tile-{1:032x}"' not in second
    assert order.index(f"tile-{1:032x}") < order.rindex(f"tile-{0:032x}")
    await socket.disconnect()


async def test_tiles_are_added_and_removed_with_members(room, two, signed_in):
    socket = await open_socket(f"/ws/classes/{room.pk}/", signed_in)
    await receive_containing(socket, 'id="wall"')
    await sync_to_async(classes.join)(owner="c" * 32, code=room.join_code, nickname="Carla")
    came = await receive_containing(socket, "Carla")
    await sync_to_async(classes.leave)(owner="c" * 32, classroom_id=room.pk)
    left = await receive_containing(socket, 'hx-swap-oob="delete"')

    assert 'hx-swap-oob="beforeend:#wall"' in came
    assert f'id="tile-{"c" * 32}" hx-swap-oob="delete"' in left
    await socket.disconnect()


async def test_learner_is_selected_over_the_socket(room, two, signed_in):
    socket = await open_socket(f"/ws/classes/{room.pk}/", signed_in)
    await receive_containing(socket, 'id="wall"')

    await socket.send_json_to({"learner": f"{1:032x}"})

    assert 'data-recipient="Birk"' in await receive_containing(socket, 'id="console-learner"')
    await socket.disconnect()


async def test_invalid_console_messages_are_ignored(room, two, signed_in):
    socket = await open_socket(f"/ws/classes/{room.pk}/", signed_in)
    await receive_containing(socket, 'id="wall"')
    for message in ('{"learner": 7}', '{"learner": "<b>"}', "[]", "x" * 5000, '{"seen": "1"}'):
        await socket.send_to(text_data=message)
    await sync_to_async(classes.join)(owner="c" * 32, code=room.join_code, nickname="Carla")

    assert "console-learner" not in await receive_containing(socket, "Carla")
    await socket.disconnect()


@pytest.mark.slow
async def test_slow_console_gets_only_current_state(room, two, signed_in):
    socket = await open_socket(f"/ws/classes/{room.pk}/", signed_in)
    for number in range(WALL_UNACKNOWLEDGED_MAX + 3):
        if number < WALL_UNACKNOWLEDGED_MAX:
            await socket.receive_from(TIMEOUT)
        await sync_to_async(classes.join)(
            owner=f"{number:031x}c", code=room.join_code, nickname=f"Guest {number}"
        )
    assert await socket.receive_nothing(2.5)  # several looks long

    await socket.send_json_to({"seen": 1})
    caught_up = await socket.receive_from(TIMEOUT)
    assert f"Guest {WALL_UNACKNOWLEDGED_MAX + 2}" in caught_up
    await socket.disconnect()


def test_full_class_needs_few_queries(room, signed_in, choice_lesson, django_assert_max_num_queries):
    live.teach(classroom=room, lesson=choice_lesson, is_lecture=False)
    for number in range(40):
        classes.join(owner=f"{number:032x}", code=room.join_code, nickname=f"Learner {number}")
        progress.open_lesson(owner=f"{number:032x}", lesson=choice_lesson)

    with django_assert_max_num_queries(16):
        assert len(wall_of(room).tiles) == 40
    assert rights.member_of(room, "") is None
