"""Export a gradebook. Every row begins with the learner's name, student number, e-mail address and group."""

from collections.abc import Callable, Iterator
from decimal import Decimal

from django.utils.translation import gettext as _

from courses import catalogue
from courses.gradebook import evidence, sheets
from courses.gradebook.deliveries import Deliveries
from courses.gradebook.grades import Gradebook, total_of
from courses.gradebook.records import Records, load_records
from courses.gradebook.scores import Score
from courses.gradebook.sheets import Identifier, Value
from courses.models import MarkKind, Membership, ScoreChange
from courses.term.assignments import title_of
from courses.term.dates import describe_delay

Sheet = tuple[list[str], list[list[Value]]]  # headings and rows


def csv_of(book: Gradebook) -> bytes:
    """One row for each learner."""
    return sheets.csv_of(*_points(book))


def xlsx_of(book: Gradebook) -> bytes:
    return sheets.xlsx_of(
        [
            (_("Points"), *_points(book)),
            (_("Participation"), *_shares(book, lambda score: score.participation)),
            (_("Correctness"), *_shares(book, lambda score: score.correctness)),
            (_("Changes"), *_changes(book)),
        ]
    )


def details_of(book: Gradebook) -> bytes:
    """A CSV file with one row for each learner and assignment, and the evidence."""
    parts = [*map(str, MarkKind.labels), _("again, in a different cluster")]
    headings = [
        *_person_headings(),
        *(_("Assignment"), _("Points"), _("Possible points"), _("Participation (%)"), _("Correctness (%)")),
        *(_("Finished"), _("Due"), _("Late by"), _("Late deduction")),
        *(_("Computed points"), _("Changed by"), _("Reason"), _("LMS"), _("LMS: details")),
        *(*parts, _("Active minutes"), _("Attempts"), _("Answers"), _("Hints")),
        *(_("%(mark)s: details") % {"mark": part} for part in parts),
    ]
    return sheets.csv_of(headings, (row + [None] * (len(headings) - len(row)) for row in _details(book)))


def _person_headings() -> list[str]:
    return [_("Name"), _("Student number"), _("E-mail address"), _("Group")]


def _person(member: Membership) -> list[Value]:
    return [member.display_name, Identifier(member.student_number), member.email, Identifier(member.group)]


def _points(book: Gradebook) -> Sheet:
    """The column of a lesson without points has its correctness, as on the page."""
    columns = book.scores.assignments
    titles = [
        f"{title_of(each)} ({each.points})" if each.points else f"{title_of(each)}: {_('Correctness (%)')}"
        for each in columns
    ]
    totals = [_("Points"), _("Possible so far"), _("Possible points")]
    rows = []
    for member in book.scores.memberships:
        scores = book.scores.of_learner(member)
        total = total_of(scores)
        rows.append(
            [
                *_person(member),
                *(float(total.points), total.possible, sum(each.points for each in columns)),
                *(_percent(total.participation), _percent(total.correctness)),
                *map(_figure, scores),
            ]
        )
    return [*_person_headings(), *totals, _("Participation (%)"), _("Correctness (%)"), *titles], rows


def _figure(score: Score) -> float | None:
    if score.assignment.points or score.points is None:
        return _number(score.points)
    return _percent(score.correctness)


def _shares(book: Gradebook, share_of: Callable[[Score], float | None]) -> Sheet:
    scores = book.scores
    rows = [
        _person(member)
        + [None if each.points is None else _percent(share_of(each)) for each in scores.of_learner(member)]
        for member in scores.memberships
    ]
    return [*_person_headings(), *(f"{title_of(each)} (%)" for each in scores.assignments)], rows


def _changes(book: Gradebook) -> Sheet:
    changes = ScoreChange.objects.filter(
        membership__in=book.scores.memberships,
        assignment__in=[each for each in book.scores.assignments if each.pk],
    )
    rows = [
        [
            *(*_person(each.membership), title_of(each.assignment), each.created_at, each.author),
            *(
                _number(each.before),
                _("computed") if each.points is None else float(each.points),
                each.reason,
            ),
        ]
        for each in changes.select_related("membership", "assignment").order_by("pk")
    ]
    headings = [_("Assignment"), _("Time"), _("Changed by"), _("Before"), _("After"), _("Reason")]
    return [*_person_headings(), *headings], rows


def _details(book: Gradebook) -> Iterator[list[Value]]:
    members = book.scores.memberships
    records, deliveries = (
        load_records([each.learner_id for each in members]),
        Deliveries(book.classroom, members),
    )
    for member in members:
        for score in book.scores.of_learner(member):
            status = deliveries.status_of(score)
            yield [
                *(
                    *_person(member),
                    title_of(score.assignment),
                    _number(score.points),
                    score.assignment.points,
                ),
                *(_percent(score.participation), _percent(score.correctness)),
                *(score.finished_at, score.due_at, describe_delay(score.due_at, score.last_done)),
                *(float(score.late_deduction), _number(score.computed)),
                *((score.change.author, score.change.reason) if score.change else (None, None)),
                *(status.state, status.reason, *_lesson_details(score, records)),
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


def _percent(share: float | None) -> float | None:
    return None if share is None else round(100 * share, 1)
