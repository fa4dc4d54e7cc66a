"""Lay out one page of a gradebook. Its cells are rendered here, because a template is slow for a thousand.

The table has a section for each week. One is unfolded into a column for each assignment, and each of the
others is one column with the share of its points. An exam always has a column of its own.
"""

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, field
from decimal import Decimal
from html import escape
from statistics import fmean, median
from typing import Any, NamedTuple

from django.core.paginator import Paginator
from django.utils.http import urlencode
from django.utils.safestring import SafeString, mark_safe
from django.utils.translation import gettext as _

from courses.classroom.plans import current_week
from courses.formats import format_percent, format_points
from courses.gradebook.deliveries import Deliveries
from courses.gradebook.final_grades import CATEGORIES, explain_final_grades
from courses.gradebook.grades import key_of, order_by_first_name, total_of
from courses.gradebook.scores import Score, Scores
from courses.models import Assignment, Membership, ScoreDelivery, Week

# Learners on one page of a gradebook.
GRADEBOOK_PAGE_SIZE = 50

FIRST_NAME, LAST_NAME, FINAL = "first", "last", "final"  # keys of columns
NO_WEEK = "other"  # key of a section
LOW_SHARE = 0.5
BAR_COUNT, BAR_WIDTH, BAR_HEIGHT = 10, 20, 30  # the distribution; pixels


@dataclass(slots=True)
class Column:
    """One `assignment`, or else a folded section. `indexes` select its scores in a learner's row."""

    key: str
    section_link: str
    indexes: list[int]
    points: int
    assignment: Assignment | None = None
    starts_section: bool = True
    average: str = ""
    order: str = ""  # "ascending" or "descending", if the rows are sorted by it
    sort_link: str = ""


@dataclass(slots=True)
class Section:
    """A week, the assignments without one, or an exam. `link` unfolds or folds it; an exam has none."""

    key: str
    week: Week | None
    is_open: bool
    link: str
    columns: list[Column] = field(default_factory=list)


class Row(NamedTuple):
    membership: Membership
    cells: SafeString


class Bar(NamedTuple):
    """The learners whose final grade is from `low` to under `high` per cent. The rest is in pixels."""

    low: int
    high: int
    learners: int
    x: int
    y: int
    height: int


class Table:
    """`view` has the parameters of the page: `week`, `search`, `sort` and `page`. `learner` and `column`
    name the selected cell. `states` counts the scores on this page by the state of their delivery.
    """

    def __init__(self, scores: Scores, view: dict[str, Any], learner: int = 0, column: str = "") -> None:
        self.scores, self.view, self._selected = scores, view, (learner, column)
        self.grades = explain_final_grades(scores)
        self.weights = [
            (label, scores.classroom.weights[kind])
            for kind, label in CATEGORIES.items()
            if kind in scores.classroom.weights
        ]
        self.sections = self._build_sections(view.get("week") or self._choose_section(column))
        self.columns = [column for section in self.sections for column in section.columns]
        self.first_name, self.last_name, self.final = (
            Column(key, "", [], 0) for key in (FIRST_NAME, LAST_NAME, FINAL)
        )
        self._add_averages()
        self._turn_to_page(self._sort(view.get("sort", LAST_NAME)))
        self.deliveries = Deliveries(scores.classroom, list(self.page))
        self.states: Counter[str] = Counter()
        self.first_refused = ""  # its link
        self._query = urlencode(view)
        self._words = {
            "is-missing": _("overdue"),
            "is-late": _("late"),
            "is-changed": _("changed"),
            "is-dropped": _("dropped"),
            "is-sent": _("sent"),
            "is-waiting": _("waiting"),
            "is-refused": _("refused"),
        }
        self.rows = [Row(member, self._render_row(member)) for member in self.page]
        self.first_refused = self.first_refused or self._find_refused_elsewhere()

    # Columns

    def _choose_section(self, selected_key: str) -> str:
        """The section of the selected cell, or else of the current week."""
        folding = [row for row in self.scores.assignments if row.kind != Assignment.EXAM]
        selected = [row for row in folding if key_of(row) == selected_key]
        week = current_week(self.scores.classroom)
        begun = [row for row in folding if week and row.week and row.week.number <= week.number]
        candidates = selected or begun[-1:] or folding
        return _find_section_key(candidates[0]) if candidates else ""

    def _build_sections(self, open_key: str) -> list[Section]:
        sections: dict[str, Section] = {}
        for index, assignment in enumerate(self.scores.assignments):
            key, is_exam = _find_section_key(assignment), assignment.kind == Assignment.EXAM
            if key not in sections:
                link = "" if is_exam else self._link(week="none" if key == open_key else key)
                sections[key] = Section(key, assignment.week, key == open_key, link)
            columns, link = sections[key].columns, sections[key].link
            if is_exam or key == open_key:
                columns.append(
                    Column(key_of(assignment), link, [index], assignment.points, assignment, not columns)
                )
            elif columns:
                columns[0].indexes.append(index)
                columns[0].points += assignment.points
            else:
                columns.append(Column(key, link, [index], assignment.points))
        return list(sections.values())

    def _add_averages(self) -> None:
        by_learner = [[score.points for score in row] for row in self.scores.rows.values()]
        by_assignment = list(zip(*by_learner, strict=True))
        if by_learner:
            for column in self.columns:
                column.average = _format_figure(self._compute_average(column, by_assignment), column)
        self._finals = {member_id: grade.share for member_id, grade in self.grades.items()}
        self._known_finals = [share for share in self._finals.values() if share is not None]
        self.final.average = format_percent(fmean(self._known_finals) if self._known_finals else None)

    def _compute_average(
        self, column: Column, by_assignment: list[tuple[Decimal | None, ...]]
    ) -> float | None:
        """Like `_compute_share` for all learners, but faster, because it reads only their points."""
        if not column.points:
            rows = self.scores.rows.values()
            return _compute_share([row[index] for row in rows for index in column.indexes], column)
        earned, possible = Decimal(), 0
        for index in column.indexes:
            counted = [points for points in by_assignment[index] if points is not None]
            earned += sum(counted)
            possible += len(counted) * self.scores.assignments[index].points
        return float(earned) / possible if possible else None

    @property
    def median(self) -> float | None:
        return median(self._known_finals) if self._known_finals else None

    def list_bars(self) -> list[Bar]:
        """The distribution of the final grades, as the table rounds them. The last bar includes 100%."""
        span = 100 // BAR_COUNT
        counts = Counter(min(round(100 * share) // span, BAR_COUNT - 1) for share in self._known_finals)
        bars = []
        for index in range(BAR_COUNT):
            count = counts[index]
            height = max(1, round(BAR_HEIGHT * count / max(counts.values()))) if count else 0
            low = index * span
            bars.append(Bar(low, low + span, count, index * BAR_WIDTH, BAR_HEIGHT - height, height))
        return bars

    # Rows

    def _sort(self, sort: str) -> list[Membership]:
        """`sort` is the key of a column, after "-" if descending. Learners without a figure come last."""
        columns = {
            column.key: column for column in (self.first_name, self.last_name, self.final, *self.columns)
        }
        chosen, is_descending = columns.get(sort.removeprefix("-"), self.last_name), sort.startswith("-")
        chosen.order = "descending" if is_descending else "ascending"
        for key, column in columns.items():
            column.sort_link = self._link(sort=f"-{key}" if column.order == "ascending" else key, page=None)
        members = self.scores.memberships
        if chosen is self.last_name:
            return members[::-1] if is_descending else members
        if chosen is self.first_name:
            return sorted(members, key=order_by_first_name, reverse=is_descending)
        shares = self._finals
        if chosen is not self.final:
            shares = {
                member_id: _compute_share([row[index] for index in chosen.indexes], chosen)
                for member_id, row in self.scores.rows.items()
            }
        sign = -1 if is_descending else 1
        return sorted(
            members, key=lambda member: (shares[member.pk] is None, sign * (shares[member.pk] or 0))
        )

    def _turn_to_page(self, members: list[Membership]) -> None:
        """Turn to the page of the selected learner, who may have moved after a change of score."""
        number = self.view.get("page")
        for index, member in enumerate(members):
            if member.pk == self._selected[0]:
                number = index // GRADEBOOK_PAGE_SIZE + 1
        paginator = Paginator(members, GRADEBOOK_PAGE_SIZE)
        self.page = paginator.get_page(number)
        self.page_numbers = list(paginator.get_elided_page_range(self.page.number, on_each_side=2, on_ends=1))

    def _link(self, **changes: str | None) -> str:
        return f"?{urlencode({name: value for name, value in (self.view | changes).items() if value})}"

    def _find_refused_elsewhere(self) -> str:
        if not (self.page.has_other_pages() and self.deliveries.line_items):
            return ""
        refused = ScoreDelivery.objects.filter(
            state=ScoreDelivery.REFUSED,
            membership__in=self.scores.rows,
            assignment__in=self.deliveries.line_items,
        ).first()
        if refused is None or refused.assignment is None:
            return ""
        return f"?learner={refused.membership_id}&column={key_of(refused.assignment)}"

    # Cells

    def _render_row(self, member: Membership) -> SafeString:
        row = self.scores.of_learner(member)
        dropped = {score.assignment.pk for score in self.grades[member.pk].dropped}
        final = self._render_link(member, FINAL, format_percent(self._finals[member.pk]), [], "")
        cells = [f'<td class="of-all">{final}</td>']
        for column in self.columns:
            scores = [row[index] for index in column.indexes]
            flags = [self._list_flags(score, is_dropped=score.assignment.pk in dropped) for score in scores]
            if column.assignment:
                content = self._render_score(scores[0], column, flags[0])
            else:
                content = self._render_folded(scores, column, flags)
            cells.append(
                f'<td class="starts-section">{content}</td>'
                if column.starts_section
                else f"<td>{content}</td>"
            )
        return mark_safe("".join(cells))

    def _list_flags(self, score: Score, *, is_dropped: bool) -> list[str]:
        """The CSS classes of a score. This also counts its delivery."""
        state = self.deliveries.status_of(score).state
        self.states[state] += 1
        if state == ScoreDelivery.REFUSED and not self.first_refused:
            self.first_refused = f"?learner={score.membership.pk}&column={key_of(score.assignment)}"
        flags = {
            "is-missing": score.is_overdue and not score.change,
            "is-late": score.is_late,
            "is-changed": score.change is not None,
            "is-dropped": is_dropped,
            f"is-{state}": bool(state),
        }
        return [name for name, is_set in flags.items() if is_set]

    def _render_score(self, score: Score, column: Column, flags: list[str]) -> str:
        if score.is_excused:
            return self._render_link(score.membership, column.key, escape(_("excused")), flags, "")
        share, facts = _compute_share([score], column), []
        if score.participation:
            shares = {"done": format_percent(score.participation), "right": format_percent(score.correctness)}
            text = _("%(done)s done") if score.correctness is None else _("%(done)s done, %(right)s right")
            facts.append(text % shares)
        if score.with_class:
            facts.append(_("done with the class"))
        title = ", ".join(facts + [self._words[flag] for flag in flags])
        if share is not None and share < LOW_SHARE and score.is_finished:
            flags = [*flags, "is-low"]
        figure = format_points(score.points) if column.points else format_percent(share)
        return self._render_link(score.membership, column.key, figure, flags, title)

    def _render_folded(self, scores: list[Score], column: Column, flags: list[list[str]]) -> str:
        """The link unfolds the section, and keeps the learner's row in view."""
        counts = Counter(flag for score_flags in flags for flag in score_flags)
        share, total = _compute_share(scores, column), total_of(scores)
        points = {"points": format_points(total.points), "possible": total.possible}
        facts = [_("%(points)s of %(possible)d points") % points] if total.possible else []
        title = ", ".join(facts + [f"{count} {self._words[flag]}" for flag, count in counts.items()])
        classes = ["grade", "is-folded", *(flag for flag in ("is-missing", "is-refused") if counts[flag])]
        if share is not None and share < LOW_SHARE:
            classes.append("is-low")
        link = f"{column.section_link}#learner-{scores[0].membership.pk}"
        attributes = f'class="{" ".join(classes)}" href="{escape(link)}" title="{escape(title)}"'
        return f"<a {attributes}>{format_percent(share)}</a>"

    def _render_link(self, member: Membership, key: str, figure: str, flags: list[str], title: str) -> str:
        link = f"?{self._query}&learner={member.pk}&column={key}"
        attributes = f'class="{" ".join(["grade", *flags])}" href="{escape(link)}" title="{escape(title)}"'
        current = ' aria-current="true"' if (member.pk, key) == self._selected else ""
        return f"<a {attributes}{current}>{figure}</a>"


def _find_section_key(assignment: Assignment) -> str:
    if assignment.kind == Assignment.EXAM:
        return f"exam-{assignment.pk}"
    return f"w{assignment.week_id}" if assignment.week_id else NO_WEEK


def _compute_share(scores: Sequence[Score], column: Column) -> float | None:
    """The share of the points so far. In a column without points, it is the correctness."""
    if not column.points:
        return total_of(scores).correctness
    possible = sum([score.assignment.points for score in scores if score.points is not None])
    return float(sum([score.points for score in scores if score.points])) / possible if possible else None


def _format_figure(share: float | None, column: Column) -> str:
    if column.assignment and column.points and share is not None:
        return format_points(share * column.points)
    return format_percent(share)
