"""Describes for instructors where the sittings of an exam were written."""

from itertools import groupby
from typing import NamedTuple

from django.db.models import Count, QuerySet

from courses.models import ClassExam, DeviceUse, Sitting


class DeviceEntry(NamedTuple):
    """`number` counts the devices of a sitting from 1. `is_move`: the learner has moved the exam here.
    Otherwise a later entry is the same device with another address or browser."""

    use: DeviceUse
    number: int
    is_move: bool


def list_entries(uses: QuerySet[DeviceUse]) -> dict[int, list[DeviceEntry]]:
    """The entries by the ID of their sitting, in order of time."""
    entries_by_sitting = {}
    for sitting_id, own_uses in groupby(uses.order_by("sitting", "pk"), lambda use: use.sitting_id):
        numbers: dict[str, int] = {}
        entries: list[DeviceEntry] = []
        for use in own_uses:
            number = numbers.setdefault(use.device, len(numbers) + 1)
            entries.append(DeviceEntry(use, number, is_move=bool(entries) and number != entries[-1].number))
        entries_by_sitting[sitting_id] = entries
    return entries_by_sitting


def select_changed(exam: ClassExam) -> QuerySet[DeviceUse]:
    """The uses in those sittings that have more than one."""
    sittings = Sitting.objects.filter(class_exam=exam).alias(use_count=Count("device_uses"))
    return DeviceUse.objects.filter(sitting__in=sittings.filter(use_count__gt=1))
