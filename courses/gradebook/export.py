"""Export a gradebook. Every row begins with the learner's name, student number, e-mail address and group."""

from collections.abc import Callable, Iterator
from decimal import Decimal

from django.utils import timezone
from django.utils.translation import gettext as _

from courses import catalogue
from courses.gradebook import evidence, sheets
from courses.gradebook.deliveries import Deliveries
from courses.gradebook.final_grades import CATEGORIES, FinalGrade, explain_final_grades
from courses.gradebook.grades import total_of
from courses.gradebook.records import Records, load_records
from courses.gradebook.scores import Score, Scores
from courses.gradebook.sheets import Identifier, Value
from courses.models import MarkKind, Membership, ScoreChange
from courses.term.assignments import title_of
from courses.term.dates import describe_delay

# Learners whose evidence the detailed export holds in memory at once.
EXPORT_BATCH_SIZE = 5

Sheet = tuple[list[str], list[list[Value]]]  # headings and rows


def csv_of(scores: Scores) -> bytes:
    """One row for each learner."""
    return sheets.csv_of(*_points(scores))


def xlsx_of(scores: Scores) -> bytes:
    return sheets.xlsx_of(
        [
            (_("Points"), *_points(scores)),
            (_("Participation"), *_shares(scores, lambda score: score.participation)),
            (_("Correctness"), *_shares(scores, lambda score: score.correctness)),
            (_("Changes"), *_changes(scores)),
        ]
    )


def stream_details(scores: Scores) -> Iterator[bytes]:
    """A CSV file with one row for each learner and assignment, and the evidence.

    It comes in pieces of a few learners, because that of a large class takes half a minute of CPU time.
    """
    parts = [str(label) for label in MarkKind.labels]
    headings = [
        *_person_headings(),
        *(_("Assignment"), _("Points"), _("Possible points"), _("Participation (%)"), _("Correctness (%)")),
        *(_("Finished"), _("Due"), _("Late by"), _("Late deduction")),
        *(_("Computed points"), _("Left out"), _("Changed by"), _("Reason"), _("LMS"), _("LMS: details")),
        *(*parts, _("Active minutes"), _("Attempts"), _("Answers"), _("Hints")),
        *(_("%(mark)s: details") % {"mark": part} for part in parts),
    ]
    yield sheets.csv_of(headings, [])
    grades = explain_final_grades(scores)
    for start in range(0, len(scores.memberships), EXPORT_BATCH_SIZE):
        with timezone.override(scores.classroom.zone):
            rows = _details(scores, scores.memberships[start : start + EXPORT_BATCH_SIZE], grades)
            piece = sheets.encode_csv_rows(row + [None] * (len(headings) - len(row)) for row in rows)
        yield piece


def _person_headings() -> list[str]:
    return [_("Name"), _("Student number"), _("E-mail address"), _("Group")]


def _person(member: Membership) -> list[Value]:
    return [member.display_name, Identifier(member.student_number), member.email, Identifier(member.group)]


def _points(scores: Scores) -> Sheet:
    """The column of a lesson without points has its correctness, as on the page."""
    columns = scores.assignments
    titles = [
        f"{title_of(each)} ({each.points})" if each.points else f"{title_of(each)}: {_('Correctness (%)')}"
        for each in columns
    ]
    weights = scores.classroom.weights
    totals = [
        _("Final grade (%)"),
        *(f"{label} (%)" for kind, label in CATEGORIES.items() if kind in weights),
        *(
            _("Points"),
            _("Possible so far"),
            _("Possible points"),
            _("Participation (%)"),
            _("Correctness (%)"),
        ),
    ]
    rows, grades = [], explain_final_grades(scores)
    for member in scores.memberships:
        row, grade = scores.of_learner(member), grades[member.pk]
        total = total_of(row)
        possible = sum(score.assignment.points for score in row if not score.is_excused)
        rows.append(
            [
                *_person(member),
                _percent(grade.share, digits=2),
                *(_percent(part.share, digits=2) for part in grade.parts if weights and part.weight),
                *(float(total.points), total.possible, possible),
                *(_percent(total.participation), _percent(total.correctness)),
                *map(_figure, row),
            ]
        )
    return [*_person_headings(), *totals, *titles], rows


def _figure(score: Score) -> Value:
    if score.is_excused:
        return _("excused")
    if score.assignment.points or score.points is None:
        return _number(score.points)
    return _percent(score.correctness)


def _shares(scores: Scores, share_of: Callable[[Score], float | None]) -> Sheet:
    rows = [
        _person(member)
        + [None if each.points is None else _percent(share_of(each)) for each in scores.of_learner(member)]
        for member in scores.memberships
    ]
    return [*_person_headings(), *(f"{title_of(each)} (%)" for each in scores.assignments)], rows


def _changes(scores: Scores) -> Sheet:
    changes = ScoreChange.objects.filter(
        membership__in=scores.memberships,
        assignment__in=[each for each in scores.assignments if each.pk],
    )
    rows = [
        [
            *(*_person(each.membership), title_of(each.assignment), each.created_at, each.author),
            *(
                _number(each.before),
                _describe_change(each),
                each.reason,
            ),
        ]
        for each in changes.select_related("membership", "assignment").order_by("pk")
    ]
    headings = [_("Assignment"), _("Time"), _("Changed by"), _("Before"), _("After"), _("Reason")]
    return [*_person_headings(), *headings], rows


def _describe_change(change: ScoreChange) -> Value:
    if change.points is not None:
        return float(change.points)
    return _("excused") if change.is_excused else _("computed")


def _details(
    scores: Scores, members: list[Membership], grades: dict[int, FinalGrade]
) -> Iterator[list[Value]]:
    records = load_records([member.learner_id for member in members])
    deliveries = Deliveries(scores.classroom, members)
    for member in members:
        dropped = {score.assignment.pk for score in grades[member.pk].dropped}
        for score in scores.of_learner(member):
            status = deliveries.status_of(score)
            yield [
                *_score_details(score, is_dropped=score.assignment.pk in dropped),
                *(status.state, status.reason, *_lesson_details(score, records)),
            ]


def _score_details(score: Score, *, is_dropped: bool) -> list[Value]:
    left_out = _("excused") if score.is_excused else _("dropped") if is_dropped else None
    return [
        *_person(score.membership),
        *(title_of(score.assignment), _number(score.points), score.assignment.points),
        *(_percent(score.participation), _percent(score.correctness)),
        *(score.finished_at, score.due_at, describe_delay(score.due_at, score.last_done)),
        *(float(score.late_deduction), _number(score.computed), left_out),
        *((score.change.author, score.change.reason) if score.change else (None, None)),
    ]


def _lesson_details(score: Score, records: Records) -> list[Value]:
    owner, number = key = score.membership.learner_id, score.assignment.lesson
    lesson, progress = catalogue.current().numbered(number), records.progress.get(key)
    if lesson is None or progress is None:
        return []
    parts = evidence.marks_of(owner, lesson, records)
    return [
        *(part.is_earned for part in parts),
        round(progress.active_seconds / 60, 1),
        *(records.attempts.get(key, 0), records.tries(key), progress.hints),
        *(part.message for part in parts),
    ]


def _number(points: Decimal | None) -> float | None:
    return None if points is None else float(points)


def _percent(share: float | None, *, digits: int = 1) -> float | None:
    return None if share is None else round(100 * share, digits)
