"""Lay out a gradebook. Its cells are rendered here, because a template needs seconds for thousands."""

from collections import Counter
from html import escape
from typing import NamedTuple

from django.utils.safestring import SafeString, mark_safe
from django.utils.translation import gettext as _

from courses.formats import format_percent, format_points
from courses.gradebook.deliveries import Deliveries
from courses.gradebook.grades import Gradebook, Total, key_of, total_of
from courses.gradebook.scores import Score
from courses.models import Assignment, Membership, ScoreDelivery

POINTS, PARTICIPATION, CORRECTNESS = "points", "participation", "correctness"
WIDE_COLUMNS_MAX = 8  # with more, a cell has room only for one figure
LOW_SHARE = 0.5


class Column(NamedTuple):
    assignment: Assignment
    total: Total
    finished: int


class Row(NamedTuple):
    membership: Membership
    total: Total
    cells: SafeString


class Table:
    """`show` is the figure in the cells. `query` begins the link of each. `states` counts the cells by the
    state of their delivery.
    """

    def __init__(self, book: Gradebook, show: str, query: str, selected: Score | None) -> None:
        scores = book.scores
        self.has_points = any(each.points for each in scores.assignments)
        self.show = show or (POINTS if self.has_points else CORRECTNESS)
        self.is_wide = len(scores.assignments) <= WIDE_COLUMNS_MAX
        self.deliveries = Deliveries(book.classroom, scores.memberships)
        self.states: Counter[str] = Counter()
        self.first_refused = ""  # its link
        self._query = query
        self._selected = self._link(selected) if selected else ""
        self._words = {
            "is-missing": _("overdue"),
            "is-late": _("late"),
            "is-changed": _("changed"),
            "is-sent": _("sent"),
            "is-waiting": _("waiting"),
            "is-refused": _("refused"),
        }
        self._shares, self._no_score = _("%(done)s done, %(right)s right"), _("no score yet")
        self.columns = []
        for assignment in scores.assignments:
            column = scores.of_assignment(assignment)
            self.columns.append(
                Column(assignment, total_of(column), sum(bool(one.finished_at) for one in column))
            )
        self.rows = [
            Row(member, total_of(row), mark_safe("".join(map(self._cell, row))))
            for member, row in zip(scores.memberships, scores.rows.values(), strict=True)
        ]
        self.total = total_of(score for row in scores.rows.values() for score in row)

    def _link(self, score: Score) -> str:
        return f"?{self._query}&learner={score.membership.pk}&column={key_of(score.assignment)}"

    def _figure(self, score: Score) -> tuple[str, float | None]:
        """The text of a cell, and the share that it stands for."""
        if score.points is None:
            return format_percent(None), None
        if self.show == POINTS and score.assignment.points:
            return format_points(score.points), float(score.points) / score.assignment.points
        share = score.participation if self.show == PARTICIPATION else score.correctness
        return format_percent(share), share

    def _cell(self, score: Score) -> str:
        state = self.deliveries.status_of(score).state
        self.states[state] += 1
        figure, share = self._figure(score)
        flags = {
            "is-missing": score.is_overdue and not score.change,
            "is-late": score.is_late,
            "is-changed": score.change is not None,
            "is-sent": state == ScoreDelivery.SENT,
            "is-waiting": state == ScoreDelivery.WAITING,
            "is-refused": state == ScoreDelivery.REFUSED,
            "is-low": share is not None and share < LOW_SHARE and score.finished_at is not None,
        }
        classes = [name for name, is_set in flags.items() if is_set]
        facts = [self._no_score] if score.points is None else []
        if self.is_wide and score.participation:
            done, right = format_percent(score.participation), format_percent(score.correctness)
            text = _("%(done)s done") if score.correctness is None else self._shares
            facts = [text % {"done": done, "right": right}, *[_("done with the class")] * score.with_class]
        words = escape(", ".join(facts + [self._words[name] for name in classes if name in self._words]))
        link = self._link(score)
        if state == ScoreDelivery.REFUSED:
            self.first_refused = self.first_refused or link
        current = ' aria-current="true"' if link == self._selected else ""
        tag = f'<td><a class="{" ".join(["grade", *classes])}" href="{escape(link)}"{current}'
        if self.is_wide:
            return f'{tag}><b>{figure}</b> <span class="grade-facts">{words}</span></a></td>'
        return f'{tag} title="{words}">{figure}</a></td>'
