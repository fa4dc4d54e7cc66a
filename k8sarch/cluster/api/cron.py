"""Cron schedules of five fields, as CronJobs have them: `*/5 9-17 * * mon-fri`, `@hourly`, `@every 90m`.

Source: github.com/robfig/cron/v3, parser.go (ParseStandard) and spec.go; the messages are its own.
"""

import re
from datetime import UTC, datetime, timedelta
from functools import lru_cache
from typing import NamedTuple
from zoneinfo import ZoneInfo

from ..kernel.cost import charge

LENGTH_MAX = 1_000  # characters; all minutes, hours and days in a row take 400
DAYS_MAX = 5 * 366  # how far to search; a schedule with no match in five years has none
MONTHS = {
    name: number
    for number, name in enumerate(
        ("jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec"), start=1
    )
}
WEEKDAYS = {name: number for number, name in enumerate(["sun", "mon", "tue", "wed", "thu", "fri", "sat"])}
FIELDS: tuple[tuple[int, int, dict[str, int]], ...] = (
    (0, 59, {}),
    (0, 23, {}),
    (1, 31, {}),
    (1, 12, MONTHS),
    (0, 6, WEEKDAYS),
)
MACROS = {
    "@yearly": "0 0 1 1 *",
    "@annually": "0 0 1 1 *",
    "@monthly": "0 0 1 * *",
    "@weekly": "0 0 * * 0",
    "@daily": "0 0 * * *",
    "@midnight": "0 0 * * *",
    "@hourly": "0 * * * *",
}
DURATION = re.compile(r"(?:(\d{1,6})h)?(?:(\d{1,8})m)?(?:(\d{1,9})s)?")


class Schedule(NamedTuple):
    """The minutes, hours, days of the month, months and weekdays of a schedule, or the delay of `@every`."""

    minutes: tuple[int, ...] = ()
    hours: tuple[int, ...] = ()
    days: tuple[int, ...] = ()
    months: tuple[int, ...] = ()
    weekdays: tuple[int, ...] = ()
    is_any_day: bool = False  # whether one of the two day fields is `*`: then both must match, else one
    every: timedelta | None = None

    def includes(self, day: datetime) -> bool:
        """Whether the schedule runs on this day."""
        if day.month not in self.months:
            return False
        of_month, of_week = day.day in self.days, day.isoweekday() % 7 in self.weekdays
        return of_month and of_week if self.is_any_day else of_month or of_week

    def next(self, after: datetime, zone: str = "UTC") -> datetime | None:
        """The first time after `after`, in UTC, or None. Skips local times that do not exist because of a
        clock change."""
        if self.every is not None:
            return after.replace(microsecond=0) + self.every
        local = after.astimezone(ZoneInfo(zone))
        midnight = local.replace(hour=0, minute=0, second=0, microsecond=0, tzinfo=None)
        for number in range(DAYS_MAX):
            charge(1)
            day = midnight + timedelta(days=number)
            if not self.includes(day):
                continue
            for hour in self.hours:
                if not number and hour < local.hour:
                    continue
                for minute in self.minutes:
                    wall = day.replace(hour=hour, minute=minute)
                    found = wall.replace(tzinfo=local.tzinfo).astimezone(UTC)
                    if found > after and found.astimezone(local.tzinfo).replace(tzinfo=None) == wall:
                        return found
        return None


@lru_cache(maxsize=256)
def schedule_from(text: str) -> Schedule:
    """Parse a schedule. Raises ValueError with the parser's message."""
    if not text:
        raise ValueError("empty spec string")
    if len(text) > LENGTH_MAX:
        raise ValueError(f"a schedule may have {LENGTH_MAX} characters")
    if text.startswith("@every "):
        return Schedule(every=duration_from(text.removeprefix("@every ")))
    if text.startswith("@") and text not in MACROS:
        raise ValueError(f"unrecognized descriptor: {text}")
    parts = MACROS.get(text, text).split()
    if len(parts) != len(FIELDS):
        raise ValueError(f"expected exactly 5 fields, found {len(parts)}: [{' '.join(parts)}]")
    minutes, hours, days, months, weekdays = (
        values_of(part, *field) for part, field in zip(parts, FIELDS, strict=True)
    )
    is_any_day = any(re.match(r"[*?](/1)?(,|$)", parts[place]) for place in (2, 4))
    return Schedule(minutes, hours, days, months, weekdays, is_any_day)


def values_of(part: str, least: int, most: int, names: dict[str, int]) -> tuple[int, ...]:
    """The values of one field, in order."""
    values = (value for each in part.split(",") for value in range_of(each, least, most, names))
    return tuple(sorted(dict.fromkeys(values)))


def range_of(text: str, least: int, most: int, names: dict[str, int]) -> range:
    """The values of one item of a field: `5`, `1-5`, `*/15`, `10/20`."""
    span, *steps = text.split("/")
    first, *lasts = span.split("-")
    if len(steps) > 1:
        raise ValueError(f"too many slashes: {text}")
    if first in ("*", "?"):
        start, end = least, most
    elif len(lasts) > 1:
        raise ValueError(f"too many hyphens: {text}")
    else:
        start = number_from(first, names)
        end = number_from(lasts[0], names) if lasts else most if steps else start
    step = number_from(steps[0], {}) if steps else 1
    if start < least:
        raise ValueError(f"beginning of range ({start}) below minimum ({least}): {text}")
    if end > most:
        raise ValueError(f"end of range ({end}) above maximum ({most}): {text}")
    if start > end:
        raise ValueError(f"beginning of range ({start}) beyond end of range ({end}): {text}")
    if step == 0:
        raise ValueError(f"step of range should be a positive number: {text}")
    return range(start, end + 1, step)


def number_from(text: str, names: dict[str, int]) -> int:
    """A number, or the name of a month or a weekday."""
    if text.lower() in names:
        return names[text.lower()]
    if not text.isascii() or not text.isdigit() or len(text) > 9:
        raise ValueError(f'failed to parse int from {text}: strconv.Atoi: parsing "{text}": invalid syntax')
    return int(text)


def duration_from(text: str) -> timedelta:
    """A duration such as 1h30m, at least a second."""
    match = DURATION.fullmatch(text)
    if not text or match is None:
        raise ValueError(f'failed to parse duration @every {text}: time: invalid duration "{text}"')
    hours, minutes, seconds = (int(part or 0) for part in match.groups())
    return max(timedelta(hours=hours, minutes=minutes, seconds=seconds), timedelta(seconds=1))


def is_time_zone(name: str) -> bool:
    """Whether a time zone of this name exists."""
    try:
        ZoneInfo(name)
    except (ValueError, OSError, KeyError):
        return False
    return True
