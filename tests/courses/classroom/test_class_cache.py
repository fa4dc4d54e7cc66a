"""The class cache shares one read among all pages, and is never older than the notice that woke them."""

import pytest
from django.db import connection, transaction
from django.test.utils import CaptureQueriesContext
from django.utils import translation

from courses import notices
from courses.classroom import live
from courses.classroom.class_bar.state import class_bar_of
from courses.classroom.class_cache import ClassCache
from courses.classroom.help import offers
from courses.models import Membership, Step
from courses.notices import latest_number, learners_group_of

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.fixture
def reads():
    """The classes that were read, in order."""
    return []


@pytest.fixture
def shared(reads):
    def read(class_id: int) -> int:
        reads.append(class_id)
        return len(reads)

    return ClassCache(read, learners_group_of, seconds=60)


def test_pages_woken_by_one_notice_share_one_read(shared):
    notices.refresh_class(1)

    assert [shared.of(1), shared.of(1, latest_number()), shared.of(1)] == [1, 1, 1]


def test_notice_invalidates_earlier_read(shared):
    shared.of(1)
    for told in (lambda: notices.refresh_class(1), lambda: notices.refresh_members(1, 5)):
        told()

        assert shared.of(1, latest_number()) == shared.of(1)

    assert shared.of(1) == 3


def test_read_is_shared_with_pages_woken_before_it(shared):
    notices.refresh_class(1)
    woken = latest_number()
    shared.of(1, woken)
    notices.refresh_class(1)

    assert (shared.of(1, woken), shared.of(1)) == (1, 2)


def test_unrelated_notices_keep_entry(shared):
    shared.of(1)
    notices.refresh_class(2)
    notices.refresh_consoles([1])

    assert shared.of(1, latest_number()) == 1


def test_entry_expires_without_notice(reads):
    shared = ClassCache(reads.append, learners_group_of, seconds=0)
    shared.of(1)
    shared.of(1)

    assert reads == [1, 1]


def test_each_language_has_own_entry(shared):
    with translation.override("en"):
        shared.of(1)
    with translation.override("de"):
        assert shared.of(1) == 2


def test_cache_is_bypassed_in_transaction(shared):
    with transaction.atomic():
        shared.of(1)

    assert shared.of(1) == 2


def test_class_bars_of_one_class_share_one_read(room, join, choice_lesson, instructor):
    nicknames = ["Amara", "Birk", "Cem", "Dana"]
    for nickname in nicknames:
        join(room, nickname)
    owners = list(Membership.objects.values_list("learner_id", flat=True))
    live.teach(classroom=room, lesson=choice_lesson, is_lecture=False)
    offers.send_message(classroom=room, by=instructor, message="Look at the leader.")

    with CaptureQueriesContext(connection) as asked:
        lines = [class_bar_of(owner, since=latest_number()) for owner in owners]

    assert {line.offer.message for line in lines} == {"Look at the leader."}
    assert len(asked) <= 6 + 2 * len(owners), "six of the class; of each its membership and its answers"


def test_page_reflects_notice_sent_just_before(room, join, choice_lesson, instructor):
    join(room, "Amara")
    owner = Membership.objects.get().learner_id
    seen = [class_bar_of(owner)]
    live.teach(classroom=room, lesson=choice_lesson, is_lecture=False)
    seen.append(class_bar_of(owner))
    live.hold(classroom=room, before=Step.ACT)
    seen.append(class_bar_of(owner))
    message = offers.send_message(classroom=room, by=instructor, message="Look at the leader.")
    seen.append(class_bar_of(owner))
    offers.withdraw(offer=message)
    seen.append(class_bar_of(owner))

    assert [line.lesson for line in seen] == [None, *[choice_lesson] * 4]
    assert [line.classroom.held_before for line in seen] == [None, None, *[Step.ACT] * 3]
    assert [line.asks for line in seen] == ["", "", "", "offer", ""]
