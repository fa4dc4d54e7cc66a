"""Format numbers, times and durations for people."""

from datetime import datetime, tzinfo
from decimal import Decimal

from django.utils import timezone
from django.utils.formats import date_format, number_format
from django.utils.translation import gettext as _

SECOND = 1_000_000  # microseconds
MINUTE, HOUR, DAY = 60, 3_600, 86_400


def tenths(number: float) -> str:
    """`number` with exactly one decimal, also when that is 0."""
    # Format first: `number_format` truncates a float instead of rounding it.
    return number_format(f"{number:.1f}")


def format_points(points: Decimal | float | None) -> str:
    """Format as "7", "7.5" or "7.25"; a dash for None."""
    return "–" if points is None else f"{points:.2f}".rstrip("0").removesuffix(".")


def format_percent(share: float | None, decimals: int = 0) -> str:
    """Format a share from 0 to 1 as "67%"; a dash for None."""
    return "–" if share is None else f"{share:.{decimals}%}"


def in_seconds(at: int) -> str:
    """Format a cluster time in microseconds: "353.4 s"."""
    return f"{tenths(at / SECOND)} s"


def in_clock(duration: int) -> str:
    """Format microseconds for a column of a report or a handout: "5:50", and "−0:12" before the start."""
    minutes, seconds = divmod(abs(duration) // SECOND, MINUTE)
    return f"{'−' if duration <= -SECOND else ''}{minutes}:{seconds:02d}"


def format_time(when: datetime, zone: tzinfo | None = None) -> str:
    """Format as "4 Dec 2026, 23:59 UTC", in `zone` or the current one. Readers may be elsewhere."""
    local = timezone.localtime(when, zone)
    return f"{date_format(local, 'j M Y, H:i')} {local.tzname()}"


def format_duration(seconds: float) -> str:
    """Format as "40 s", "24 min", "3 h 10 min" or "2 days"."""
    if seconds < MINUTE:
        return _("%(count)d s") % {"count": seconds}
    if seconds < HOUR:
        return _("%(count)d min") % {"count": seconds // MINUTE}
    if seconds < DAY:
        hours, minutes = int(seconds // HOUR), int(seconds % HOUR // MINUTE)
        text = _("%(count)d h") % {"count": hours}
        return f"{text} {_('%(count)d min') % {'count': minutes}}" if minutes else text
    days = int(seconds // DAY)
    return _("1 day") if days == 1 else _("%(count)d days") % {"count": days}
