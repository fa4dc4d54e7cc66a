"""Starts the jobs behind the pages of moments and tapes, and saves their results. All raise ServerBusy."""

from asgiref.sync import sync_to_async
from django.urls import reverse
from django.utils.translation import gettext as _

from k8sarch.cluster import Tape, release
from k8sarch.explain.scenes import SCENES
from k8sarch.sandbox.engine.jobs.moments import compare_moment, record_moment
from k8sarch.sandbox.engine.jobs.pool import Destination, Job, JobFailed, jobs
from k8sarch.sandbox.engine.jobs.replays import Replay, replay_to_checkpoint
from k8sarch.sandbox.limits import RECORDED_POINTS
from k8sarch.sandbox.models import Moment
from k8sarch.sandbox.storage import checkpoints, moments, store


def start_import(tape: Tape, until: int, *, name: str, owner: str) -> Job[Destination]:
    """Replay a tape up to the instant `until`, and create a sandbox of `owner` there."""

    def save(replay: Replay) -> Destination:
        try:  # nothing is hidden from somebody who has the tape
            record = store.create_from_tape(
                owner=owner, name=name, tape=tape, position=until, is_revealed=True
            )
        except store.TooMany as error:
            raise JobFailed(str(error)) from error
        checkpoints.write(record.id, replay.checkpoint)
        return Destination(f"/sandboxes/{record.id}/", describe_import(tape, replay.digest))

    async def create_sandbox(job: Job[Destination]) -> Destination:
        # All visitors of an embed have the same tape.
        replay = await job.compute(replay_to_checkpoint, tape, until, cached="personal")
        return await sync_to_async(save)(replay)

    return jobs.start(create_sandbox, owner=owner)


def start_comparison(moment: Moment, token: str, *, owner: str) -> Job[Destination]:
    """Replay the tape of a moment, and save whether this release gives the same history. Raises SpecError."""
    tape = moments.tape_of(moment)

    async def compare(job: Job[Destination]) -> Destination:
        hashes = await sync_to_async(moments.unpack_change_hashes)(moment)
        try:
            outcome = await job.compute(compare_moment, tape, moment.changes, hashes)
        except JobFailed as error:
            outcome = {"refused": str(error)}
        await sync_to_async(moments.remember_outcome)(moment, outcome)
        return Destination(reverse("sandbox:moment", args=[token]))

    return jobs.start(compare, owner=owner)


def start_recording(moment: Moment) -> Job[None]:
    """Record and save the frames that an embed of the moment plays. Raises SpecError."""
    tape = moments.tape_of(moment)

    async def record(job: Job[None]) -> None:
        shown = await sync_to_async(moments.unpack_content)(moment)
        points = shown["projection"]["tables"].get("turning_points", {}).values()
        instants = sorted(point["at"] for point in points)[-RECORDED_POINTS:]
        scene, focus = shown["scene"]
        focuses = dict.fromkeys(SCENES, shown["of"] or "") | {scene: focus}
        content = await job.compute(record_moment, tape, min(instants, default=moment.at), focuses)
        await sync_to_async(moments.save_recording)(moment, content)

    return jobs.start(record, owner=moment.id.hex, job_id=moment.id)


def describe_outcome(moment: Moment) -> str:
    """Describe the last replay with this release in a sentence; empty if there was none."""
    outcome = moment.outcome
    if not outcome or moment.played_under != release():
        return ""
    if "same" in outcome:
        return _("Replayed with the running release, it is identical.")
    if "message" in outcome:
        return _(
            "Replayed with release %(release)s, it differs from change %(number)d on, at %(at).1f s. "
            "That change is now: %(message)s"
        ) % {
            "release": release(),
            "number": outcome["differs"],
            "at": outcome["at"] / 1e6,
            "message": outcome["message"],
        }
    if "differs" in outcome:
        return _("Replayed with release %(release)s, it already differs before change %(number)d.") % {
            "release": release(),
            "number": outcome["differs"],
        }
    return _("It cannot be replayed with release %(release)s. %(why)s") % {
        "release": release(),
        "why": outcome["refused"],
    }


def describe_import(tape: Tape, digest: str) -> str:
    """Name the release of a tape, and say whether its replay, which has this digest, was the same."""
    if not tape.digest:
        return _("The tape was replayed. It has no digest, so the result cannot be compared.")
    if tape.release == release():
        recorded_with = _("the running release")
    else:
        recorded_with = _("another release, %(release)s") % {"release": tape.release or "?"}
    if tape.digest == digest:
        message = _("Recorded with %(release)s. The replay is identical: digest %(digest)s.")
    else:
        message = _(
            "Recorded with %(release)s. The replay differs: its digest is %(digest)s, and %(recorded)s "
            "was recorded."
        )
    return message % {"release": recorded_with, "digest": digest, "recorded": tape.digest}
