"""Seeded random numbers, with one stream per name, so that a new component does not change the numbers of
another.

Source: Steele, Lea & Flood, "Fast splittable pseudorandom number generators" (2014), the SplitMix64 step. The
state of a stream is one 64-bit number, which keeps pickled worlds small.
"""

from collections.abc import Sequence
from hashlib import blake2b
from typing import TypeVar

MASK = (1 << 64) - 1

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
