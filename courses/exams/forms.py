"""The forms that create or change an exam, give its groups their dates, and reopen its sittings."""

from typing import Any, NamedTuple

from django import forms
from django.contrib.auth.models import User
from django.db import transaction
from django.http import QueryDict
from django.utils.translation import gettext_lazy as _

from courses import catalogue
from courses.catalogue import Module
from courses.catalogue.exercises import Exercise
from courses.catalogue.lesson import Lesson
from courses.classroom.groups import list_groups
from courses.errors import Refused
from courses.exams import entry, questions, sittings, variants
from courses.form_fields import printable_text
from courses.limits import (
    EXAM_ATTEMPTS_MAX,
    EXAM_MINUTES_MAX,
    EXAM_POOL_MAX,
    EXAM_QUESTIONS_MAX,
    EXAM_TASK_WEIGHT_MAX,
    EXAM_TASKS_MAX,
)
from courses.models import ClassExam, Classroom, ExamQuestion, GroupDates, Membership, Week
from courses.practice import attempts, authored
from courses.term import assignments
from courses.term.forms import DeadlineField, LocalTimeField

OF_ASSIGNMENT = ("title", "week", "starts_at", "due_at", "points")
OF_EXAM = ("tasks", "questions", "task_weight", "has_partial_credit", "minutes", "attempts")
FIXED_ONCE_BEGUN = (
    *("tasks", "pool", "task_weight", "has_partial_credit"),
    *("questions", "modules", "lessons", "own_questions"),
)


class OfferedModule(NamedTuple):
    """A module with its number of questions, and its lessons that have any, each with their number."""

    module: Module
    size: int
    lessons: list[tuple[Lesson, int]]


class ExamForm(forms.Form):
    """Use it in the time zone of the class. Once somebody has begun, the tasks, the questions and
    the way of marking them are fixed."""

    title = forms.CharField(label=_("Title"), max_length=120)
    week = forms.ModelChoiceField(Week.objects.none(), label=_("Week"), required=False, empty_label=_("None"))
    starts_at = LocalTimeField(label=_("Opens"))
    due_at = DeadlineField(label=_("Closes"))
    minutes = forms.IntegerField(
        label=_("Time limit in minutes"), min_value=1, max_value=EXAM_MINUTES_MAX, initial=60
    )
    tasks = forms.IntegerField(
        label=_("Tasks for each learner"), min_value=0, max_value=EXAM_TASKS_MAX, initial=4
    )
    questions = forms.IntegerField(
        label=_("Questions for each learner"), min_value=0, max_value=EXAM_QUESTIONS_MAX, initial=10
    )
    own_questions = forms.CharField(
        label=_("Your own questions"),
        help_text=_(
            "Write a question on one line and its answers below it, with a star before the right one. "
            "Leave an empty line between two questions. Yours are drawn first."
        ),
        widget=forms.Textarea(
            attrs={"rows": 4, "placeholder": _("What writes to etcd?\n* The API server\nEvery kubelet")}
        ),
        max_length=100_000,
        required=False,
    )
    task_weight = forms.IntegerField(
        label=_("Questions that one task is worth"), min_value=1, max_value=EXAM_TASK_WEIGHT_MAX, initial=5
    )
    has_partial_credit = forms.BooleanField(
        label=_("Give partial credit for tasks, chains and numbers"), initial=True, required=False
    )
    has_start_code = forms.BooleanField(
        label=_("Ask for a start code"),
        help_text=_("For a supervised room. Learners need it to start, and to change their device."),
        required=False,
    )
    attempts = forms.IntegerField(label=_("Attempts"), min_value=1, max_value=EXAM_ATTEMPTS_MAX, initial=1)
    points = forms.IntegerField(label=_("Points"), min_value=0, max_value=1000, initial=100)

    def __init__(
        self, *args: Any, classroom: Classroom, user: User, exam: ClassExam | None, **kwargs: Any
    ) -> None:
        super().__init__(*args, **kwargs)
        self.classroom, self.user, self.exam = classroom, user, exam
        self.is_fixed = exam is not None and exam.sittings.exists()
        # A colleague's exercises stay in the pool.
        kept = (attempts.find_exercise(*each) for each in (exam.pool.items() if exam else ()))
        self.offered = {each.slug: each for each in kept if each}
        if not self.is_fixed:
            self.offered |= authored.usable_by(user)
        self.fields["pool"] = forms.MultipleChoiceField(
            choices=[(slug, slug) for slug in self.offered], required=False
        )
        self.offered_modules = _list_offered_modules()
        self.fields["modules"] = forms.MultipleChoiceField(
            choices=[(offer.module.slug, offer.module.title) for offer in self.offered_modules],
            required=False,
        )
        lessons = [lesson for offer in self.offered_modules for lesson, _size in offer.lessons]
        self.fields["lessons"] = forms.MultipleChoiceField(
            choices=[(lesson.number, lesson.title) for lesson in lessons], required=False
        )
        for name in FIXED_ONCE_BEGUN:
            self.fields[name].disabled = self.is_fixed
        week = self.fields["week"]
        assert isinstance(week, forms.ModelChoiceField)
        week.queryset = classroom.weeks.all()
        if exam:
            self.initial = {name: getattr(exam.assignment, name) for name in OF_ASSIGNMENT}
            self.initial |= {name: getattr(exam, name) for name in OF_EXAM}
            self.initial["has_start_code"] = bool(exam.start_code)
            self.initial["pool"] = [slug for slug in exam.pool if slug in self.offered]
            self.initial |= self._describe_question_pool(exam)

    def _describe_question_pool(self, exam: ClassExam) -> dict[str, Any]:
        """Return the values of the fields that choose the exam's questions."""
        pooled = set(exam.question_pool.values_list("lesson", flat=True))
        modules, lessons = [], []
        for offer in self.offered_modules:
            numbers = [lesson.number for lesson, _size in offer.lessons]
            if pooled.issuperset(numbers):
                modules.append(offer.module.slug)
            else:
                lessons += [number for number in numbers if number in pooled]
        own_questions = questions.format_own(exam.question_pool.filter(lesson=""))
        return {"modules": modules, "lessons": lessons, "own_questions": own_questions}

    def own(self) -> list[Exercise]:
        return [each for each in self.offered.values() if each.version]

    def domains(self) -> list[tuple[str, list[Exercise]]]:
        """The practice tasks, each in the first of its domains."""
        found: dict[str, list[Exercise]] = {}
        for each in sorted(self.offered.values(), key=lambda each: each.title):
            if not each.version:
                domain = next((domain for domain, _objective in each.exams.values()), str(_("Other")))
                found.setdefault(domain, []).append(each)
        return sorted(found.items())

    def clean_title(self) -> str:
        return printable_text(self.cleaned_data["title"])

    def clean_own_questions(self) -> list[ExamQuestion]:
        return questions.parse_own(self.cleaned_data["own_questions"])

    def clean(self) -> None:
        data = self.cleaned_data
        if "starts_at" in data and "due_at" in data and data["due_at"] <= data["starts_at"]:
            self.add_error("due_at", _("The exam must close after it opens."))
        if self.exam and "attempts" in data and self.is_fixed and data["attempts"] < self.exam.attempts:
            self.add_error("attempts", _("Somebody has begun, so you can only add attempts."))
        if self.is_fixed or any(name not in data for name in FIXED_ONCE_BEGUN):
            return
        data["question_pool"] = [*data["own_questions"], *self._copy_chosen_questions()]
        if not data["question_pool"] and not data["pool"]:
            self.add_error(None, _("Choose some questions, some exercises, or both."))
        self._clean_count("questions", len(data["question_pool"]))
        self._clean_count("tasks", len(set(data["pool"])))
        if len(set(data["pool"])) > EXAM_POOL_MAX:
            self.add_error("pool", _("Choose at most %d exercises.") % EXAM_POOL_MAX)

    def _copy_chosen_questions(self) -> list[ExamQuestion]:
        data, copies = self.cleaned_data, []
        for offer in self.offered_modules:
            for lesson, _size in offer.lessons:
                if offer.module.slug in data["modules"] or lesson.number in data["lessons"]:
                    copies += questions.copy_from_lesson(lesson)
        return copies

    def _clean_count(self, name: str, size: int) -> None:
        """Check the number in the field `name` against the `size` of its pool. An empty pool makes it 0."""
        drawn = self.cleaned_data[name]
        if not size:
            self.cleaned_data[name] = 0
        elif drawn > size:
            self.add_error(name, _("The pool has %d. Tick more below, or lower this number.") % size)
        elif not drawn:
            self.add_error(name, _("The pool has %d. Enter how many to draw, or empty the pool.") % size)

    @transaction.atomic
    def save(self) -> ClassExam:
        """Raises Refused."""
        data = self.cleaned_data
        if self.exam is None:
            assigned = assignments.assign(classroom=self.classroom, by=self.user, title=data["title"])
            exam = ClassExam(assignment=assigned)
        else:
            exam = ClassExam.objects.select_for_update().get(pk=self.exam.pk)
            if exam.sittings.exists() != self.is_fixed:
                raise Refused(_("Somebody has just begun the exam. Nothing was changed."))
        if not self.is_fixed:
            self._replace_pools(exam)
        if not data["has_start_code"]:
            exam.start_code = ""
        # The assignment is saved last, because that extends the sittings that run.
        for row, names in ((exam, OF_EXAM), (exam.assignment, OF_ASSIGNMENT)):
            for name in names:
                setattr(row, name, data[name])
            row.save()
        if data["has_start_code"] and not exam.start_code:
            entry.replace_start_code(exam)
        assignments.announce(self.classroom)
        return exam

    def _replace_pools(self, exam: ClassExam) -> None:
        """Save the chosen exercises and questions. What has changed or failed is prepared again."""
        data = self.cleaned_data
        pool = {slug: self.offered[slug].version for slug in data["pool"]}
        if data["has_partial_credit"] and not exam.has_partial_credit:  # its proofs also play waiting
            exam.proofs, exam.proved_under = {}, ""
        exam.tasks, exam.questions = data["tasks"], data["questions"]
        exam.save()
        questions.replace_pool(exam, data["question_pool"])
        is_unchanged = pool == exam.pool and not exam.question_pool.filter(content={}).exists()
        if is_unchanged and variants.is_ready(exam, variants.load_pool(exam)):
            return
        exam.proofs = {
            slug: {number: proof for number, proof in proofs.items() if not proof["problem"]}
            for slug, proofs in exam.proofs.items()
            if pool.get(slug) == exam.pool.get(slug)
        }
        exam.pool, exam.proved_under = pool, ""


def _list_offered_modules() -> list[OfferedModule]:
    offers = []
    for module in catalogue.current().course.modules:
        sizes = {lesson: len(questions.copy_from_lesson(lesson)) for lesson in module.lessons}
        if lessons := [(lesson, size) for lesson, size in sizes.items() if size]:
            offers.append(OfferedModule(module, sum(sizes.values()), lessons))
    return offers


class GroupSittingForm(forms.Form):
    """The dates of one group. Without any, it has those of the class. Use it in the class's time zone."""

    starts_at = LocalTimeField(label=_("Opens"), required=False)
    due_at = DeadlineField(label=_("Closes"), required=False)

    def __init__(self, data: QueryDict | None, *, group: str, size: int, dates: GroupDates | None) -> None:
        initial = {"starts_at": dates.starts_at, "due_at": dates.due_at} if dates else {}
        # A prefix by name keeps the dates with their group if the roster changes while the page is open.
        super().__init__(data, initial=initial, prefix=group.encode().hex())
        self.group, self.size = group, size

    def clean(self) -> None:
        if self.errors:
            return
        starts_at, due_at = self.cleaned_data["starts_at"], self.cleaned_data["due_at"]
        if bool(starts_at) != bool(due_at):
            self.add_error("due_at" if starts_at else "starts_at", _("Enter both times, or neither."))
        elif starts_at and due_at <= starts_at:
            self.add_error("due_at", _("The exam must close after it opens."))


@transaction.atomic
def save_group_sittings(exam: ClassExam, group_forms: list[GroupSittingForm]) -> None:
    """Replace the dates of all groups by those in the valid forms."""
    assignment = exam.assignment
    assignment.group_dates.all().delete()
    GroupDates.objects.bulk_create(
        GroupDates(assignment=assignment, group=form.group, **form.cleaned_data)
        for form in group_forms
        if form.cleaned_data["starts_at"]
    )
    sittings.extend_running(assignment)
    assignments.announce(assignment.classroom)


class GuestsForm(forms.Form):
    """Members who are admitted to an exam, or no longer are."""

    members = forms.ModelMultipleChoiceField(Membership.objects.none())

    def __init__(self, data: QueryDict, *, exam: ClassExam) -> None:
        super().__init__(data)
        members = self.fields["members"]
        assert isinstance(members, forms.ModelMultipleChoiceField)
        members.queryset = exam.assignment.classroom.memberships.all()


class ReopenForm(forms.Form):
    """For one `member`, for one `group`, or for everybody."""

    group = forms.ChoiceField(label=_("For"), required=False)
    minutes = forms.IntegerField(label=_("Minutes from now"), min_value=1, max_value=EXAM_MINUTES_MAX)
    member = forms.IntegerField(min_value=1, required=False, widget=forms.HiddenInput)

    def __init__(self, *args: Any, exam: ClassExam, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.classroom = exam.assignment.classroom
        group = self.fields["group"]
        assert isinstance(group, forms.ChoiceField)
        groups = [(name, name) for name in list_groups(self.classroom)]
        group.choices = [("", _("Everybody who has handed in")), *groups]

    def load_owners(self) -> set[str]:
        """The IDs of the chosen learners."""
        members = self.classroom.memberships.all()
        if self.cleaned_data["member"]:
            members = members.filter(pk=self.cleaned_data["member"])
        if self.cleaned_data["group"]:
            members = members.filter(group=self.cleaned_data["group"])
        return set(members.values_list("learner", flat=True))
