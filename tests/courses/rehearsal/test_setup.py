"""What a rehearsal does before its learners reach a server."""

import pytest
from django.core.management import CommandError, call_command

from courses.models import Classroom
from courses.rehearsal.rehearsals import Rehearsal, Target


@pytest.mark.parametrize(
    "written, options, message",
    [
        (None, {}, "No server uses"),
        ("http://127.0.0.1:9", {}, "No site answers at http://127.0.0.1:9"),  # the server was killed
        (None, {"address": "http://127.0.0.1:9"}, "No site answers at http://127.0.0.1:9"),
        (None, {"address": "school"}, "school is not an address"),
    ],
)
def test_the_command_without_a_running_site_says_so_once(written, options, message, settings, tmp_path):
    settings.ADDRESS_FILE = tmp_path / "address.txt"
    if written:
        settings.ADDRESS_FILE.write_text(written)

    with pytest.raises(CommandError, match=message):
        call_command("rehearse", "ABCD-EFGH", **options)


def test_second_rehearsal_uses_other_nicknames():
    place = Target(1, "", "http://127.0.0.1")
    taken = frozenset({"ada (simulated)", "ben (simulated)"})
    again = Rehearsal(place, {"careful": 2}, taken=taken)
    found = [again.create_person("careful", number).nickname for number in range(2)]
    assert found == ["Cleo (simulated)", "Dana (simulated)"]


def test_largest_rehearsal_has_no_nickname_twice():
    rehearsal = Rehearsal(Target(1, "", "http://127.0.0.1"), {"stuck": 100})

    assert len({rehearsal.create_person("stuck", number).nickname for number in range(100)}) == 100


@pytest.mark.parametrize(
    ("fields", "refusal"),
    [({"is_open": False}, "The class is closed"), ({"requires_sign_in": True}, "cannot sign in")],
)
def test_demo_that_nobody_could_join_begins_nothing(room, signed_in, fields, refusal):
    Classroom.objects.update(**fields)

    assert refusal in signed_in.post(f"/teach/classes/{room.pk}/live/demo/", follow=True).text
    assert not room.sessions.exists()
