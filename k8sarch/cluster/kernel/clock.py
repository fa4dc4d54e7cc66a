"""Virtual time in whole microseconds since the cluster was created.

Integers, because rounding of floats could differ between machines.
"""

from datetime import UTC, datetime

Instant = int
Duration = int
EPOCH = datetime(2026, 1, 1, tzinfo=UTC)  # the date of the instant 0
FOREVER: Instant = 1 << 62


def us(count: int) -> Duration:
    return count


def ms(count: int) -> Duration:
    return count * 1_000


def seconds(count: int) -> Duration:
    return count * 1_000_000


def minutes(count: int) -> Duration:
    return count * 60_000_000


def days(count: int) -> Duration:
    return count * 86_400_000_000


def format_instant(instant: Instant) -> str:
    """Format an instant as tapes and stories do: `41.250000s`. The inverse is `parse_duration`."""
    return f"{instant // 1_000_000}.{instant % 1_000_000:06d}s"


UNITS = {"us": 1, "ms": 1_000, "s": 1_000_000, "m": 60_000_000, "h": 3_600_000_000}
NUMBER_LENGTH_MAX = 18  # characters


def parse_duration(text: str) -> Duration:
    """Parse a duration: `10s`, `1.5m`, `200ms`, `41.250000s`.

    Raises ValueError when the text is not a number with one of the units us, ms, s, m, h.
    """
    for unit, scale in UNITS.items():
        number = text.removesuffix(unit)
        digits = number.replace(".", "", 1)
        if number != text and digits.isascii() and digits.isdigit() and len(number) <= NUMBER_LENGTH_MAX:
            whole, _, fraction = number.partition(".")
            billionths = int(fraction.ljust(9, "0")[:9])
            return int(whole or "0") * scale + billionths * scale // 1_000_000_000
    raise ValueError(f"{text[:40]!r} is not a duration; write a number with a unit, such as 10s, 200ms or 5m")
