"""The parts of the console that change while it is open.

Each has a template `courses/console/_NAME.html`, whose outermost element htmx replaces by its ID, and a
function that returns its context. That runs again when a table that it has read changes. It must read the
time and the memory of the process through `memo.polled` functions, or it will not follow them.
"""

from collections.abc import Callable
from typing import Any

from django.template.loader import render_to_string
from django.utils.safestring import SafeString

from courses import catalogue, rights
from courses.classroom import presence
from courses.classroom.console import selected_learner
from courses.classroom.faults import class_faults
from courses.classroom.help import hands, offers
from courses.classroom.lectures import lectures, slides
from courses.classroom.memo import followed
from courses.classroom.predictions import tallies
from courses.classroom.projector.content import is_joinable
from courses.classroom.wall.tiles import Tile, wall_of
from courses.learning import reports
from courses.limits import HANDS_SHOWN
from courses.models import Classroom, FaultOutcome, LessonProgress, OfferKind
from k8sarch.site.limits import CLUSTERS_MAX

RECENT_ACTIONS = 4
Context = dict[str, Any]

find_lecture = followed(lectures.find_running)


def describe_status(classroom: Classroom, learner_id: str) -> Context:
    """Who is present. A console loads again when its `layout` changes."""
    lecture = find_lecture(classroom.pk)
    return {
        "present": len(presence.present_learners(classroom)),
        "hand_count": hands.select_raised(classroom).count(),
        "is_joinable": is_joinable(classroom),
        "layout": f"{classroom.lesson}/{lecture.pk if lecture else ''}",
    }


def describe_notes(classroom: Classroom, learner_id: str) -> Context:
    """What is unusual about this class."""
    present = len(presence.present_learners(classroom))
    return {
        "simulated": classroom.memberships.filter(is_rehearsal=True).count(),
        "clusters_max": CLUSTERS_MAX if present > CLUSTERS_MAX else None,
    }


def describe_answers(classroom: Classroom, learner_id: str) -> Context:
    """The answers to the question that the class was asked last."""
    lesson, lecture = catalogue.current().numbered(classroom.lesson), find_lecture(classroom.pk)
    context: Context = {"lecture": lecture}
    if question := offers.find_latest_to_all(classroom, OfferKind.QUESTION):
        return {**context, "question": question, "distribution": offers.distribution(question)}
    if lesson is not None and lecture is not None:
        slide = slides.find_shown(lecture, lesson)
        is_revealed = (slide.question or slides.PREDICTION) in lecture.revealed
        return {**context, "tallies": slides.tally(lecture, lesson, slide), "is_revealed": is_revealed}
    present = presence.select_present(classroom)
    return {**context, "tallies": tallies.tally_prediction(lesson, present) if lesson else []}


def describe_hands(classroom: Classroom, learner_id: str) -> Context:
    """The raised hands, and the latest message to the class."""
    raised, message = hands.select_raised(classroom), offers.find_latest_to_all(classroom, OfferKind.MESSAGE)
    return {
        "hands": list(raised[:HANDS_SHOWN]),
        "hand_count": raised.count(),
        "announcements": [message] if message else [],
    }


def describe_fault(classroom: Classroom, learner_id: str) -> Context:
    """The latest fault for the whole class: how many clusters have it, and why the others do not."""
    class_fault = class_faults.latest(classroom)
    if class_fault is None:
        return {}
    outcomes = class_fault.outcomes.select_related("membership").order_by("pk")
    return {
        "class_fault": class_fault,
        "cluster_count": len(outcomes),
        "affected_count": sum(outcome.state == FaultOutcome.DONE for outcome in outcomes),
        "refusals": [outcome for outcome in outcomes if outcome.state == FaultOutcome.REFUSED],
    }


@followed
def _find_tile(classroom: Classroom, learner_id: str) -> Tile | None:
    return wall_of(classroom).tile_of(learner_id)


def describe_learner(classroom: Classroom, learner_id: str) -> Context:
    """The selected learner's progress and latest actions, and what an instructor can do for them."""
    member = rights.member_of(classroom, learner_id)
    if member is None:
        return {}
    context = {"member": member, "tile": _find_tile(classroom, learner_id)}
    if sitting := reports.select_running_sittings(classroom).filter(learner=learner_id).first():
        return {**context, "exam": sitting.class_exam}
    progress = LessonProgress.objects.filter(learner_id=learner_id).order_by("-progressed_at").first()
    return {
        **context,
        "progress": selected_learner.describe_progress(progress, classroom.lesson),
        "actions": selected_learner.recent_actions(learner_id, RECENT_ACTIONS),
    }


PARTS: dict[str, Callable[[Classroom, str], Context]] = {
    "status": describe_status,
    "notes": describe_notes,
    "learner": describe_learner,
    "answers": describe_answers,
    "fault": describe_fault,
    "hands": describe_hands,
}


@followed
def render_part(name: str, classroom: Classroom, learner_id: str, csrf_token: str) -> SafeString:
    """Render a part for a console on which that learner is selected; "" selects nobody."""
    context = {"classroom": classroom, "csrf_token": csrf_token, **PARTS[name](classroom, learner_id)}
    return render_to_string(f"courses/console/_{name}.html", context)
