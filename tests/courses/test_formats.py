"""Decimals follow the reader's language on every page of a class."""

import re
from uuid import uuid4

import pytest
from django.utils import translation

from courses import formats
from courses.models import ClassFault, ClassSession, Hand

AT = 40_760_000


@pytest.mark.parametrize(("language", "sign"), [("en", "."), ("de", ",")])
def test_cluster_time_is_rounded_and_localised(language, sign):
    with translation.override(language):
        assert formats.in_seconds(AT) == f"40{sign}8 s"
        assert formats.tenths(1234) == f"1234{sign}0"


@pytest.mark.parametrize(
    ("language", "expected", "others"), [("en", "40.8 s", r"\d,\d s"), ("de", "40,8 s", r"\d\.\d s")]
)
def test_class_pages_localise_cluster_times(
    room, join, signed_in, choice_lesson, language, expected, others, german
):
    amara = join(room, "Amara")
    session = ClassSession.objects.create(classroom=room)
    member = room.memberships.get()
    Hand.objects.create(
        membership=member, lesson=choice_lesson.number, sandbox=uuid4(), attempt=1, branch="A", at=AT
    )
    ClassFault.objects.create(classroom=room, lesson=choice_lesson.number, lines=[], label="A fault", at=AT)
    room.lesson = choice_lesson.number
    room.save()
    console = f"/teach/classes/{room.pk}/"

    with translation.override(language):  # what a request speaks does not stay for the tests after it
        pages = {
            url: client.get(url, headers={"accept-language": language}).content.decode()
            for client, url in [
                (amara, "/join/"),
                (signed_in, console),
                (signed_in, f"{console}?learner={member.learner_id}"),
                (signed_in, f"{console}sessions/{session.pk}/?at=21600"),
            ]
        }

    for url, page in pages.items():
        assert expected in page, url
        assert not re.search(others, page), url
