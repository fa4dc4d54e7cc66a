"""Tell cheaply whose scores may have changed, so that the others need not be computed."""

from collections import defaultdict
from hashlib import sha256

from django.db.models import Count, Max, Sum
from django.utils import timezone

from courses.models import Classroom, Extension, GroupDates, LineItem, ScoreChange

SUMMARIES = (  # one query for each table, because joins would multiply the rows
    (Max("learner__progress__progressed_at"), Count("learner__progress"), Sum("learner__progress__step")),
    (Count("learner__predictions__is_right"),),
    (Max("learner__exercise_attempts__passed_at"), Max("learner__exercise_attempts__solved_at")),
    (Count("learner__sittings"), Count("learner__sittings__share"), Sum("learner__sittings__share")),
)


def digests_of(classroom: Classroom) -> dict[str, str]:
    """A digest for each member that the LMS knows, by id. It changes with what their scores depend on.

    It also changes every day, for what it does not cover, such as a new text of a lesson.
    """
    now, in_class = timezone.now(), {"assignment__classroom": classroom}
    members = classroom.memberships.filter(lms_member__is_enrolled=True)
    assigned = classroom.assignments.order_by("pk")
    group_dates = GroupDates.objects.filter(**in_class).order_by("pk")
    common = [
        now.date(),
        classroom.grades_predictions,
        classroom.weights,
        classroom.drops,
        *(
            (row, row["due_at"] and row["due_at"] < now)
            for row in (*assigned.values(), *group_dates.values())
        ),
        *assigned.values_list("exam__released_at", "exam__attempts"),
        *LineItem.of_class(classroom.pk).order_by("pk").values_list("pk", "url", "deployment"),
    ]
    own: dict[int, list[object]] = defaultdict(list)
    for summary in SUMMARIES:
        for row in members.values_list("pk", "learner", "group", "lms_member__subject").annotate(*summary):
            own[row[0]].append(row)
    for pk, latest in ScoreChange.objects.filter(**in_class).values_list("membership").annotate(Max("pk")):
        own[pk].append(latest)
    for each in Extension.objects.filter(**in_class).order_by("pk"):
        own[each.membership_id].append((each.assignment_id, each.due_at, each.due_at and each.due_at < now))
    shared = repr(common)
    return {str(pk): sha256(f"{shared}{facts}".encode()).hexdigest()[:16] for pk, facts in own.items()}
