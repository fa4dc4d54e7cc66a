"""Models that keep the gradebook of a large class fast. `gradebook/summaries.py` explains them."""

from collections.abc import Iterable
from typing import Any, TypeVar

from django.db import models, transaction
from django.db.models.signals import post_save

from courses.models.people import Learner

Row = TypeVar("Row", bound="ScoredWork")

UNSCORED_FIELDS = frozenset({"active_seconds", "need", "changed", "judged"})
"""Fields that are written often, and on which no score depends."""


class WorkSummary(models.Model):
    """What a learner did in all lessons and exercises. It can be deleted at any time.

    - `basis`: a digest of the lessons and the code with which it was computed
    - `revision`: how often it was written
    - `subjects`: {number of a lesson or slug of an exercise: its entry in a `Summary`}
    """

    learner = models.OneToOneField(Learner, primary_key=True, on_delete=models.CASCADE, related_name="+")
    basis = models.CharField(max_length=16, blank=True)
    revision = models.PositiveIntegerField(default=0)
    subjects = models.JSONField(default=dict)

    class Meta:
        verbose_name_plural = "work summaries"

    def __str__(self) -> str:
        return f"work of {self.learner}"


class WorkChange(models.Model):
    """Marks the summary of one lesson or exercise as out of date. Writers only add rows, so none waits."""

    learner = models.ForeignKey(Learner, on_delete=models.CASCADE, related_name="+")
    subject = models.CharField(max_length=80)

    def __str__(self) -> str:
        return f"{self.learner} in {self.subject}"


def _mark_changed(keys: Iterable[tuple[str, str]]) -> None:
    changes = [WorkChange(learner_id=owner, subject=subject) for owner, subject in set(keys)]
    WorkChange.objects.bulk_create(changes)


class ScoredWorkQuerySet(models.QuerySet[Row]):
    """Adds a `WorkChange` for the writes that send no signal."""

    def bulk_create(self, objs: Iterable[Row], *args: Any, **kwargs: Any) -> list[Row]:
        with transaction.atomic(savepoint=False):
            rows = super().bulk_create(objs, *args, **kwargs)
            _mark_changed(row.summary_key for row in rows)
        return rows

    def update(self, **kwargs: Any) -> int:
        if UNSCORED_FIELDS.issuperset(kwargs):
            return super().update(**kwargs)
        with transaction.atomic(savepoint=False):
            rows = self.model._default_manager.filter(pk__in=list(self.values_list("pk", flat=True)))
            keys_before = self._load_keys(rows)  # a row can move to another learner
            count = super().update(**kwargs)
            _mark_changed(keys_before + self._load_keys(rows))
        return count

    def delete(self) -> tuple[int, dict[str, int]]:
        with transaction.atomic(savepoint=False):
            _mark_changed(self._load_keys(self))
            return super().delete()

    delete.queryset_only = True  # type: ignore[attr-defined]  # as in Django: no `objects.delete()`

    def _load_keys(self, rows: models.QuerySet[Any]) -> list[tuple[str, str]]:
        return list(rows.values_list("learner", self.model.subject_field))


class ScoredWork(models.Model):
    """A row from which scores are computed. Every write through the ORM adds a `WorkChange`."""

    learner_id: str
    subject_field = "lesson"

    objects = ScoredWorkQuerySet.as_manager()

    class Meta:
        abstract = True

    def __init_subclass__(cls) -> None:
        super().__init_subclass__()
        post_save.connect(_on_work_saved, sender=cls)

    @transaction.atomic(savepoint=False)
    def delete(self, *args: Any, **kwargs: Any) -> tuple[int, dict[str, int]]:
        _mark_changed([self.summary_key])
        return super().delete(*args, **kwargs)

    @property
    def summary_key(self) -> tuple[str, str]:
        return self.learner_id, getattr(self, self.subject_field)


def _on_work_saved(instance: ScoredWork, update_fields: frozenset[str] | None, **kwargs: object) -> None:
    if update_fields is None or not update_fields <= UNSCORED_FIELDS:
        WorkChange.objects.create(learner_id=instance.learner_id, subject=instance.summary_key[1])
