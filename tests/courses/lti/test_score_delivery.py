"""Scores reach the grade service of Open edX over HTTP, whatever fails on the way."""

from concurrent.futures import ThreadPoolExecutor
from datetime import timedelta
from decimal import Decimal

import pytest
from asgiref.sync import async_to_sync
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.urls import reverse
from django.utils import timezone

from courses.accounts import merging
from courses.classroom import classes
from courses.gradebook import feedback
from courses.gradebook.deliveries import Deliveries, retry_now
from courses.gradebook.scores import scores_of
from courses.learning import progress
from courses.lti import scores, worker
from courses.lti.http import PlatformError
from courses.lti.scores import due_courses, reconcile
from courses.lti.services import Services
from courses.models import Assignment, ClassExam, LineItem, LmsCourse, LmsMember, ScoreDelivery, ScoreSync
from courses.term.assignments import assign
from tests.support.timeouts import TIMEOUT

pytestmark = pytest.mark.django_db
DAY = timedelta(days=1)


class Linked:
    """A class with Amara, and one assignment that has a column in the LMS."""

    def __init__(self, lms, room) -> None:
        self.lms, self.room, self.component = lms, room, lms.connect()
        deployment = self.component.deployment
        self.course = LmsCourse.objects.create(classroom=room, deployment=deployment, context_id="cloud")
        self.assignment = assign(classroom=room, by=None, lesson="0.1")
        LineItem.objects.create(
            assignment=self.assignment, deployment=deployment, url=self.component.line_item_url
        )
        self.amara = self.enrol("amara")

    def enrol(self, subject: str):
        member = classes.join(owner=subject.ljust(32, "x"), code=self.room.join_code, nickname=subject)
        LmsMember.objects.create(membership=member, subject=subject)
        return member

    def score(self):
        return scores_of(self.room).of(self.amara, self.assignment)

    def give(self, points: int) -> None:
        feedback.change(score=self.score(), points=Decimal(points), reason="Oral test", by=self.room.lead)

    def status(self):
        return Deliveries(self.room, [self.amara]).status_of(self.score())

    def received(self) -> dict[str, float | None]:
        return {subject: row["score_given"] for subject, row in self.lms.scores(self.component).items()}

    def deliver(self) -> dict[str, float | None]:
        reconcile(self.course)
        return self.received()

    def deliver_elsewhere(self) -> None:
        """For a thread, which has its own connection as another server would."""
        reconcile(self.course)
        connection.close()


@pytest.fixture
def linked(lms, room):
    return Linked(lms, room)


def test_each_step_is_sent_once_and_an_unchanged_class_is_not_scored(linked, choice_lesson):
    work = {"owner": linked.amara.learner_id, "lesson": choice_lesson}
    progress.open_lesson(**work)
    assert linked.deliver() == {}

    progress.commit_prediction(**work, choice="New pods replace them.")
    assert linked.status().state == "waiting"
    assert linked.deliver() == {"amara": 0.75}
    progress.pass_task(**work, task="cut-it")
    assert linked.deliver() == {"amara": 6.67}
    assert linked.lms.grades(linked.component) == {"amara": pytest.approx(0.667)}

    sent = linked.lms.scores(linked.component)
    with CaptureQueriesContext(connection) as queries:
        linked.deliver()
    assert not any("quizanswer" in each["sql"] for each in queries)
    ScoreSync.objects.update(digests={})
    linked.deliver()
    assert linked.lms.scores(linked.component) == sent and linked.status().state == "sent"


def test_missing_work_is_zero_until_an_extension_clears_it(linked):
    assert linked.deliver() == {}
    Assignment.objects.update(due_at=timezone.now())
    assert linked.deliver() == {"amara": 0}

    linked.assignment.extensions.create(membership=linked.amara, due_at=timezone.now() + DAY)

    assert linked.deliver() == {"amara": None}
    assert linked.status().state == ""


def test_an_exam_is_sent_only_on_release(linked):
    Assignment.objects.update(lesson="")
    exam = ClassExam.objects.create(assignment=linked.assignment)
    exam.sittings.create(learner=linked.amara.learner, ends_at=timezone.now(), share=0.75, is_collected=True)
    assert linked.deliver() == {}
    linked.give(8)
    assert linked.deliver() == {} and linked.status().reason == "The exam is not released."

    ClassExam.objects.update(released_at=timezone.now())

    assert linked.deliver() == {"amara": 8}


@pytest.mark.parametrize(("status", "state"), [(503, "waiting"), (409, "waiting"), (422, "refused")])
def test_a_failure_is_shown_and_tried_again_later(linked, lms, signed_in, status, state):
    book = f"/teach/classes/{linked.room.pk}/gradebook/"
    linked.give(4)
    lms.fail(status, at="/scores")
    linked.deliver()
    lms.fail(None)

    page = signed_in.get(f"{book}?learner={linked.amara.pk}&column=0.1").text
    assert f"grade is-changed is-{state}" in page and f"status {status}. Planted fault" in page
    attempt = ScoreDelivery.objects.get()
    assert attempt.retry_at > attempt.attempted_at
    ScoreDelivery.objects.update(retry_at=timezone.now() + DAY)
    assert linked.deliver() == {}

    signed_in.post(f"{book}retry/")
    assert due_courses().exists() and linked.deliver() == {"amara": 4}


def test_an_lms_that_is_down_gets_few_requests_and_later_every_score(linked, lms):
    for number in range(5):
        linked.enrol(f"learner{number}")
    Assignment.objects.update(due_at=timezone.now())
    lms.fail(500)
    assert linked.deliver() == {}
    assert ScoreDelivery.objects.count() == 3 and "no access token" in ScoreSync.objects.get().error

    lms.fail(None)
    retry_now(linked.room)

    assert len(linked.deliver()) == 6


def test_a_turn_scores_no_more_members_than_it_reaches(linked, monkeypatch):
    for number in range(4):
        linked.enrol(f"learner{number}")
    Assignment.objects.update(due_at=timezone.now())
    monkeypatch.setattr(scores, "MEMBERS_PER_BATCH", 2)

    with monkeypatch.context() as patch, CaptureQueriesContext(connection) as queries:
        patch.setattr(scores, "TURN_SECONDS", 0)
        assert linked.deliver() == {}

    assert sum('FROM "courses_worksummary"' in query["sql"] for query in queries) == 1
    assert len(linked.deliver()) == 5


def test_a_request_without_an_answer_cannot_overwrite_a_later_score(linked, lms):
    linked.give(4)
    linked.deliver()
    linked.give(9)
    lms.fail(504, at="/scores")
    linked.deliver()
    lms.fail(None)
    ScoreDelivery.objects.update(
        attempted_at=timezone.now() + timedelta(hours=1)
    )  # that server's clock is ahead
    lost = ScoreDelivery.objects.get()

    linked.give(4)
    linked.deliver()

    late = {**lost.content, "userId": "amara", "timestamp": lost.attempted_at.isoformat()}
    with pytest.raises(PlatformError, match="400"):
        Services(linked.component.deployment).post_score(linked.component.line_item_url, late)
    assert linked.received() == {"amara": 4}


def test_a_new_column_gets_the_scores_but_not_those_of_who_has_left(linked, lms):
    linked.give(4)
    linked.deliver()
    linked.component = lms.connect(like=linked.component)
    LineItem.objects.update(url=linked.component.line_item_url)
    assert linked.deliver() == {"amara": 4}

    LmsMember.objects.update(is_enrolled=False)
    linked.give(5)
    assert linked.deliver() == {"amara": 4} and "does not list this learner" in linked.status().reason


@pytest.mark.django_db(transaction=True)
def test_a_stalled_server_blocks_no_page_and_another_takes_over(linked, lms, signed_in, settings):
    settings.LMS_TIMEOUT = TIMEOUT
    linked.enrol("birk")
    Assignment.objects.update(due_at=timezone.now())
    hanging = lms.connect(like=linked.component).line_item_url
    LineItem.objects.update(url=hanging)
    lms.fail("hang", at=hanging.removeprefix(lms.address) + "/")

    with ThreadPoolExecutor(1) as server:
        stalled = server.submit(linked.deliver_elsewhere)
        while not lms.call("hanging"):
            assert not stalled.done()
        LineItem.objects.update(url=linked.component.line_item_url)
        linked.give(7)
        assert "2 waiting" in signed_in.get(f"/teach/classes/{linked.room.pk}/gradebook/").text
        assert linked.deliver() == {}, "the first server has the lease"

        ScoreSync.objects.update(lease_expires_at=timezone.now())
        assert linked.deliver() == {"amara": 7, "birk": 0}
        confirmed = list(ScoreDelivery.objects.order_by("pk").values())
        lms.fail(None)
        stalled.result()

    assert list(ScoreDelivery.objects.order_by("pk").values()) == confirmed


@pytest.mark.django_db(transaction=True)
def test_worker_sends_due_scores(linked):
    linked.give(6)

    async_to_sync(worker.start_deliveries)()
    for thread in worker.threads.values():
        thread.join()

    assert linked.received() == {"amara": 6}


def test_earlier_work_from_another_browser_is_sent_after_a_merge(linked, choice_lesson):
    progress.pass_task(owner="b" * 32, lesson=choice_lesson, task="cut-it")
    Assignment.objects.update(due_at=timezone.now(), late_days=0)
    progress.pass_task(owner=linked.amara.learner_id, lesson=choice_lesson, task="cut-it")
    assert linked.deliver() == {"amara": 0}

    merging.merge(source="b" * 32, target=linked.amara.learner_id)

    assert linked.deliver()["amara"] == float(linked.score().points) > 0


@pytest.mark.parametrize("page", ["assignment", "exam_act"])
def test_deleting_an_assignment_leaves_no_score_in_the_lms(linked, signed_in, page):
    if page == "exam_act":
        Assignment.objects.update(lesson="")
        ClassExam.objects.create(assignment=linked.assignment, released_at=timezone.now())
    url = reverse(f"courses:{page}", args=[linked.room.pk, linked.assignment.pk])
    data = {"unassign": "", "do": "delete", "is_sure": "on"}
    Assignment.objects.update(due_at=timezone.now())
    assert linked.deliver() == {"amara": 0}
    assert "The LMS has scores" in signed_in.post(url, data, follow=True).text

    Assignment.objects.update(points=0)
    assert linked.deliver() == {"amara": None}
    signed_in.post(url, data)
    assert not Assignment.objects.exists()
