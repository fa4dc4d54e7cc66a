"""The console: its socket, backpressure for slow pages, and its forms."""

import asyncio
import re

import pytest
from asgiref.sync import sync_to_async
from django.utils import timezone

from courses import rights
from courses.classroom import classes
from courses.classroom.console import notes
from courses.classroom.wall.tiles import wall_of
from courses.errors import Refused
from courses.learning import progress
from courses.limits import NOTES_MAX, WALL_UNACKNOWLEDGED_MAX
from courses.models import Hand, Note
from tests.courses.sockets import open_socket
from tests.support.timeouts import TIMEOUT

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.fixture
def two(room, choice_lesson):
    """Amara and Birk, who both opened the lesson."""
    members = []
    for number, nickname in enumerate(["Amara", "Birk"]):
        members.append(classes.join(owner=f"{number:032x}", code=room.join_code, nickname=nickname))
        progress.open_lesson(owner=f"{number:032x}", lesson=choice_lesson)
    return members


def raise_hand(member, at: int) -> Hand:
    return Hand.objects.create(
        membership=member,
        lesson="0.1",
        sandbox="00000000-0000-4000-8000-000000000001",
        attempt=1,
        branch="A",
        at=at,
    )


async def receive_containing(socket, words: str) -> str:
    """Return the first message that contains `words`, and acknowledge each one before it."""
    async with asyncio.timeout(TIMEOUT):
        while True:
            text = await socket.receive_from(TIMEOUT)
            await socket.send_json_to({"seen": 1})
            if words in text:
                return text


def test_a_raised_hand_comes_first_with_its_moment(room, two, signed_in):
    raise_hand(two[1], 110_400_000)
    page = signed_in.get(f"/teach/classes/{room.pk}/").content.decode()

    assert [tile.row.nickname for tile in wall_of(room).tiles] == ["Birk", "Amara"]
    assert "hand raised at 110.4 s" in page
    assert "1 hand," in page


def test_lowered_hand_is_not_shown(room, two):
    hand = raise_hand(two[1], 110_400_000)
    hand.lowered_at = timezone.now()
    hand.save()

    assert wall_of(room).hands == 0


def test_query_string_selects_learner_and_layout(room, two, signed_in):
    page = signed_in.get(f"/teach/classes/{room.pk}/?learner={1:032x}&as=table").content.decode()

    assert 'data-as="table"' in page
    assert "Notes about Birk" in page
    assert f'ws-connect="/ws/classes/{room.pk}/?learner={1:032x}"' in page


def test_console_field_ids_are_unique(room, two, signed_in):
    """Otherwise the label of one field would focus another."""
    names = re.findall(
        r'\sid="([^"]+)"', signed_in.get(f"/teach/classes/{room.pk}/?learner={1:032x}").content.decode()
    )

    assert sorted(names) == sorted(set(names))


@pytest.mark.parametrize("asked", ["learner=%3Cb%3E", "learner=" + "f" * 400, "as=circles", "learner=nobody"])
def test_unknown_learner_in_url_shows_class(room, two, signed_in, asked):
    response = signed_in.get(f"/teach/classes/{room.pk}/?{asked}")

    assert response.status_code == 200
    assert "Choose a tile" in response.content.decode()
    assert "<b>" + "f" * 400 not in response.content.decode()


def test_learner_of_other_class_cannot_be_selected(room, other_room, two, signed_in):
    classes.join(owner="c" * 32, code=other_room.join_code, nickname="Carla")

    assert "Carla" not in signed_in.get(f"/teach/classes/{room.pk}/?learner={'c' * 32}").content.decode()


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


async def test_selecting_another_learner_resets_fields(room, two, signed_in):
    socket = await open_socket(f"/ws/classes/{room.pk}/", signed_in)
    await receive_containing(socket, 'id="wall"')
    await socket.send_json_to({"learner": f"{1:032x}"})
    side = await receive_containing(socket, 'id="part-side_notes"')

    assert "Notes about Birk" in side
    assert f'name="learner" value="{1:032x}"' in side
    assert 'id="side-learner"' in side
    await socket.disconnect()


@pytest.mark.parametrize(
    "message", ['{"learner": 7}', '{"learner": "<b>"}', "[]", "x" * 5000, '{"seen": "1"}']
)
async def test_invalid_console_messages_are_ignored(room, two, signed_in, message):
    socket = await open_socket(f"/ws/classes/{room.pk}/", signed_in)
    await receive_containing(socket, 'id="wall"')
    await socket.send_to(text_data=message)
    await sync_to_async(classes.join)(owner="c" * 32, code=room.join_code, nickname="Carla")

    assert "part-side_notes" not in await receive_containing(socket, "Carla")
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


def test_a_note_is_written_about_a_member_and_deleted(room, two, signed_in):
    told = {"text": "asks good\nquestions", "learner": f"{1:032x}"}
    response = signed_in.post(f"/teach/classes/{room.pk}/notes/", told, headers={"hx-request": "true"})
    note = Note.objects.get()

    assert (note.membership, note.text, note.by.username) == (two[1], "asks good questions", "ines")
    assert 'id="part-side_notes"' in response.content.decode()
    assert "asks good questions" in response.content.decode()

    gone = signed_in.post(f"/teach/classes/{room.pk}/notes/{note.pk}/delete/")
    assert (gone.status_code, Note.objects.count()) == (302, 0)


@pytest.mark.parametrize("text", ["", " \n ", "x" * 1001, "\u202eturned"])
def test_invalid_note_is_refused(room, signed_in, text):
    response = signed_in.post(
        f"/teach/classes/{room.pk}/notes/", {"text": text}, headers={"hx-request": "true"}
    )

    assert "The note was not saved" in response.content.decode()
    assert not Note.objects.exists()


def test_notes_of_another_class_cannot_be_deleted_from_here(room, other_room, other_instructor, signed_in):
    note = notes.write(classroom=other_room, by=other_instructor, text="theirs")
    signed_in.post(f"/teach/classes/{room.pk}/notes/{note.pk}/delete/")

    assert Note.objects.filter(pk=note.pk).exists()


def test_notes_per_class_are_limited(room, instructor):
    Note.objects.bulk_create(Note(classroom=room, by=instructor, text="x") for _number in range(NOTES_MAX))

    with pytest.raises(Refused, match="500 notes"):
        notes.write(classroom=room, by=instructor, text="one more")


def test_the_lesson_of_the_class_is_chosen_and_shown(room, two, signed_in):
    signed_in.post(f"/teach/classes/{room.pk}/lesson/", {"lesson": "0.1"})
    room.refresh_from_db()
    wrong = signed_in.post(f"/teach/classes/{room.pk}/lesson/", {"lesson": "99.9"}, follow=True)

    assert room.lesson == "0.1"
    assert "There is no such lesson" in wrong.content.decode()
    room.refresh_from_db()
    assert room.lesson == "0.1"


def test_the_class_list_names_everybody_and_what_they_did(room, two, signed_in, choice_lesson):
    progress.commit_prediction(owner=f"{0:032x}", lesson=choice_lesson, choice="The pods move.")
    page = signed_in.get(f"/teach/classes/{room.pk}/list/").content.decode()

    assert page.index("Amara") < page.index("Birk")
    assert "submitted a prediction" in page


def test_full_class_needs_few_queries(room, signed_in, choice_lesson, django_assert_max_num_queries):
    for number in range(40):
        classes.join(owner=f"{number:032x}", code=room.join_code, nickname=f"Learner {number}")
        progress.open_lesson(owner=f"{number:032x}", lesson=choice_lesson)

    with django_assert_max_num_queries(7):
        assert len(wall_of(room).tiles) == 40
    assert rights.member_of(room, "") is None
