"""Seeded random numbers, with one stream per name, so that a new component does not change the numbers of
another.

Source: Steele, Lea & Flood, "Fast splittable pseudorandom number generators" (2014), the SplitMix64 step. The
state of a stream is one 64-bit number, which keeps pickled worlds small.
"""

from collections.abc import Sequence
from hashlib import blake2b
from typing import TypeVar

MASK = (1 << 64) - 1
SERIES_MAX = 2_000

T = TypeVar("T")


class Rng:
    """One random number stream."""

    __slots__ = ("state",)

    def __init__(self, seed: int, name: str) -> None:
        self.state = int.from_bytes(blake2b(f"{seed}/{name}".encode(), digest_size=8).digest(), "big")

    def bits(self) -> int:
        """The next 64 random bits."""
        self.state = state = (self.state + 0x9E3779B97F4A7C15) & MASK
        state = ((state ^ (state >> 30)) * 0xBF58476D1CE4E5B9) & MASK
        state = ((state ^ (state >> 27)) * 0x94D049BB133111EB) & MASK
        return state ^ (state >> 31)

    def below(self, count: int) -> int:
        """A whole number in [0, count). The bias is negligible for counts far below 2**64."""
        assert count > 0, "there is nothing below zero to draw from"
        return (self.bits() * count) >> 64

    def uuid(self) -> str:
        """A version 4 UUID."""
        high, low = self.bits(), self.bits()
        return (
            f"{high >> 32:08x}-{high >> 16 & 0xFFFF:04x}-4{high & 0xFFF:03x}-"
            f"{0x8000 | low >> 48 & 0x3FFF:04x}-{low & 0xFFFFFFFFFFFF:012x}"
        )

    def pick(self, choices: Sequence[T]) -> T:
        """One of `choices`, a sequence that is not empty."""
        return choices[self.below(len(choices))]


class Series:
    """Numbered streams: the first, second, … of each name. What one of them yields does not depend on how
    many numbers anybody else has drawn, or when."""

    __slots__ = ("seed", "counts", "resets")

    def __init__(self, seed: int) -> None:
        self.seed = seed
        self.counts: dict[str, int] = {}
        self.resets = 0  # how often `counts` was full; part of each stream's name, so that none repeats

    def current(self, name: str) -> Rng:
        """The stream that is next for `name`, from its start."""
        return Rng(self.seed, f"{name}#{self.resets}.{self.counts.get(name, 0)}")

    def advance(self, name: str) -> None:
        """Go on to the next stream of `name`."""
        if len(self.counts) >= SERIES_MAX and name not in self.counts:
            self.counts.clear()
            self.resets += 1
        self.counts[name] = self.counts.get(name, 0) + 1
