"""The forms that create or change an exam, and that reopen its sittings."""

from typing import Any

from django import forms
from django.contrib.auth.models import User
from django.db import transaction
from django.utils.translation import gettext_lazy as _

from courses.catalogue.exercises import Exercise
from courses.errors import Refused
from courses.exams import variants
from courses.form_fields import printable_text
from courses.limits import EXAM_ATTEMPTS_MAX, EXAM_MINUTES_MAX, EXAM_POOL_MAX, EXAM_TASKS_MAX
from courses.models import ClassExam, Classroom, Week
from courses.practice import attempts, authored
from courses.term import assignments
from courses.term.forms import DeadlineField, LocalTimeField

OF_ASSIGNMENT = ("title", "week", "starts_at", "due_at", "points")
OF_EXAM = ("tasks", "minutes", "attempts")


class ExamForm(forms.Form):
    """Use it in the time zone of the class. Once somebody has begun, the tasks are fixed."""

    title = forms.CharField(label=_("Title"), max_length=120)
    week = forms.ModelChoiceField(Week.objects.none(), label=_("Week"), required=False, empty_label=_("None"))
    starts_at = LocalTimeField(label=_("Opens"))
    due_at = DeadlineField(label=_("Closes"))
    minutes = forms.IntegerField(
        label=_("Time limit in minutes"), min_value=1, max_value=EXAM_MINUTES_MAX, initial=60
    )
    tasks = forms.IntegerField(
        label=_("Tasks for each learner"), min_value=1, max_value=EXAM_TASKS_MAX, initial=4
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
        self.fields["pool"].disabled = self.fields["tasks"].disabled = self.is_fixed
        week = self.fields["week"]
        assert isinstance(week, forms.ModelChoiceField)
        week.queryset = classroom.weeks.all()
        if exam:
            self.initial = {name: getattr(exam.assignment, name) for name in OF_ASSIGNMENT}
            self.initial |= {name: getattr(exam, name) for name in OF_EXAM}
            self.initial["pool"] = [slug for slug in exam.pool if slug in self.offered]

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

    def clean(self) -> None:
        data = self.cleaned_data
        if "starts_at" in data and "due_at" in data and data["due_at"] <= data["starts_at"]:
            self.add_error("due_at", _("The exam must close after it opens."))
        if self.exam and "attempts" in data and self.is_fixed and data["attempts"] < self.exam.attempts:
            self.add_error("attempts", _("Somebody has begun, so you can only add attempts."))
        least = data.get("tasks", 1)
        if "pool" in data and not self.is_fixed and not least <= len(set(data["pool"])) <= EXAM_POOL_MAX:
            message = _("Choose between %(least)d and %(most)d exercises for the pool.")
            self.add_error("pool", message % {"least": least, "most": EXAM_POOL_MAX})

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
        pool = {slug: self.offered[slug].version for slug in data["pool"]}
        exam.tasks = data["tasks"]
        stays_ready = pool == exam.pool and variants.is_ready(exam, variants.load_pool(exam))
        if not (self.is_fixed or stays_ready):  # what has changed or failed is tried again
            exam.proofs = {
                slug: {number: proof for number, proof in proofs.items() if not proof["problem"]}
                for slug, proofs in exam.proofs.items()
                if pool.get(slug) == exam.pool.get(slug)
            }
            exam.pool, exam.proved_under = pool, ""
        # The assignment is saved last, because that extends the sittings that run.
        for row, names in ((exam, OF_EXAM), (exam.assignment, OF_ASSIGNMENT)):
            for name in names:
                setattr(row, name, data[name])
            row.save()
        assignments.announce(self.classroom)
        return exam


class ReopenForm(forms.Form):
    """Cleans `member` to the id of a learner, or to "" for everybody."""

    minutes = forms.IntegerField(label=_("Minutes from now"), min_value=1, max_value=EXAM_MINUTES_MAX)

    def __init__(self, *args: Any, exam: ClassExam, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        members = {str(each.pk): each for each in exam.assignment.classroom.memberships.all()}
        names = [(key, f"{each.display_name} {each.student_number}".strip()) for key, each in members.items()]
        self.fields["member"] = forms.TypedChoiceField(
            label=_("For"),
            choices=[
                ("", _("Everybody who has handed in")),
                *sorted(names, key=lambda pair: pair[1].casefold()),
            ],
            coerce=lambda key: members[key].learner_id,
            required=False,
        )
        self.order_fields(["member"])
