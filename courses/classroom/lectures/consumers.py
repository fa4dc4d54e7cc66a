"""The WebSockets of a lecture: its slides, and its cluster for the followers and for the console."""

from typing import Any
from uuid import UUID

from asgiref.sync import sync_to_async
from django.utils.translation import gettext as _

from courses import catalogue, notices, rights
from courses.catalogue.lesson import Lesson
from courses.classroom.lectures import lectures
from courses.learning.consumers import questions_of
from courses.limits import CLASS_BARS_PER_BROWSER, FOLLOWERS_MAX
from courses.models import Lecture
from k8sarch.cluster import Command
from k8sarch.sandbox import api as sandboxes
from k8sarch.sandbox.protocol.messages import Verdict
from k8sarch.sandbox.protocol.requests import RequestError, Right
from k8sarch.sandbox.web import open_sockets
from k8sarch.sandbox.web.base_consumer import PromptConsumer
from k8sarch.sandbox.web.consumers import GONE, SandboxConsumer
from k8sarch.sandbox.web.crowd import CrowdConsumer
from k8sarch.sandbox.web.identity import known_owner
from k8sarch.sandbox.web.rights import DRIVE, WATCH
from k8sarch.site.limits import FULL


async def find_lecture(scope: Any, *, admits_followers: bool) -> Lecture | None:
    """The lecture that the URL of a socket names, if the viewer teaches its class or follows it."""
    kwargs, owner = scope["url_route"]["kwargs"], known_owner(scope["session"])
    named = Lecture.objects.filter(pk=kwargs["lecture_id"], classroom=kwargs["class_id"])
    if admits_followers and owner is not None:
        open_sockets.register(scope, open_sockets.watching_name(owner))  # leaving the class closes these
        if lecture := await named.filter(attendances__membership__learner=owner).afirst():
            return lecture
    return await named.filter(classroom__in=rights.taught_by(scope["user"])).afirst()


class SlideConsumer(PromptConsumer):
    """Sends each slide as HTML."""

    slide_number = 0  # of the slide that was sent last

    async def connect(self) -> None:
        await self.accept()
        self.group = notices.audience_group_of(self.scope["url_route"]["kwargs"]["lecture_id"])
        name = f"slides/{open_sockets.session_name(self.scope['session'])}"
        if open_sockets.count(name) >= CLASS_BARS_PER_BROWSER:
            await self.close(code=FULL)
            return
        open_sockets.register(self.scope, name)
        await notices.listen(self.group, self.channel_name)  # first, so that no slide is missed
        if lecture := await find_lecture(self.scope, admits_followers=True):
            await self.slide_changed({"number": lecture.slide_number, "html": lecture.slide_html})
        else:
            await notices.stop_listening(self.group, self.channel_name)
            await self.close(code=GONE)

    async def disconnect(self, code: int) -> None:
        await notices.stop_listening(self.group, self.channel_name)

    async def slide_changed(self, event: dict[str, Any]) -> None:
        if event["number"] > self.slide_number:
            self.slide_number = event["number"]
            await self.send(text_data=event["html"])


class FollowerConsumer(CrowdConsumer):
    """The cluster for learners and the projector."""

    viewers_max = FOLLOWERS_MAX

    async def resolve_sandbox(self) -> tuple[UUID, Right]:
        lecture = await find_lecture(self.scope, admits_followers=True)
        if lecture is None or lecture.sandbox is None or lecture.ended_at is not None:
            raise RequestError(_("The class no longer follows this cluster."))
        return lecture.sandbox, WATCH


class PresenterConsumer(SandboxConsumer):
    """The cluster for a console. Its verdicts are saved for the whole class."""

    viewers_max = 2 * FOLLOWERS_MAX  # followers cannot keep their instructor out
    lecture: Lecture
    lesson: Lesson

    async def resolve_sandbox(self) -> tuple[UUID, Right]:
        owner = lectures.owner_of(self.scope["url_route"]["kwargs"]["lecture_id"])
        open_sockets.register(self.scope, open_sockets.watching_name(owner))  # the end closes these
        lecture = await find_lecture(self.scope, admits_followers=False)
        lesson = catalogue.current().numbered(lecture.lesson) if lecture else None
        if lecture is None or lesson is None or lecture.sandbox is None or lecture.ended_at is not None:
            raise RequestError(_("The class no longer follows this cluster."))
        self.lecture, self.lesson, self.files = lecture, lesson, lesson.files
        return lecture.sandbox, DRIVE

    async def before_projection(self, sandbox: object) -> None:
        if asked := questions_of(self.lesson):
            verdict = sandboxes.watch_task(self.sandbox_id, self.connection, asked, self.on_verdict)
            if verdict is not None:
                await self.on_verdict(verdict)

    async def execute(self, command: Command, request_id: str = "", approach: int | None = None) -> None:
        await super().execute(command, request_id, approach)
        if not self.lecture.has_acted and not sandboxes.is_read_only(command.line()):
            await Lecture.objects.filter(pk=self.lecture.pk).aupdate(has_acted=True)
            self.lecture.has_acted = True

    async def on_verdict(self, verdict: Verdict) -> None:
        """Save the results that are new. Like a learner's, they never change afterwards."""
        lecture, results = self.lecture, dict[str, Any]()
        if not verdict["measured"].keys() <= lecture.measured.keys():
            results["measured"] = {**verdict["measured"], **lecture.measured}
        if verdict["passed"] and not lecture.is_passed:
            results["is_passed"] = True
        if verdict["passed"] and verdict["explained"] and lecture.cards is None:
            results["cards"] = sandboxes.make_chain_cards(self.sandbox_id, seed=f"lecture/{lecture.pk}")
        if results:
            await sync_to_async(lectures.save_results)(lecture.pk, **results)
            vars(lecture).update(results)
