"""A fault that only tests register. It goes wrong in the way that its setting `machine` names."""

import sys
import time
from dataclasses import dataclass
from typing import ClassVar

import pytest

from k8sarch.cluster import CommandError, Fact, faults, seconds
from k8sarch.cluster.kernel.world import World
from k8sarch.sandbox.projection.folds import FOLDS


def compute_for(cpu_seconds: float) -> None:
    begun = time.thread_time()
    while time.thread_time() - begun < cpu_seconds:
        pass


@dataclass(frozen=True, slots=True)
class Undrawable(Fact):
    def describe(self) -> str:
        return "The projection cannot take this"


@dataclass(frozen=True, slots=True)
class Defective(faults.Fault):
    name: ClassVar[str] = "defective"
    machine: str

    def check(self, world: World) -> None:
        pass

    def describe(self, heals: bool) -> str:
        return "You found a defect"

    def start(self, world: World) -> None:
        match self.machine:
            case "raises":
                raise ValueError
            case "refuses":
                raise CommandError("This was not checked before it was saved.")
            case "exits":
                world.schedule(seconds(1) // 10, world, sys.exit, 1, ())
            case "raises-later":
                world.schedule(seconds(1) // 10, world, int, "x", ())
            case "raises-in-projection":
                world.journal.append(world.now, (), Undrawable())
            case "never-ends":
                world.schedule(seconds(1) // 10, world, compute_for, float("inf"), ())


def register(monkeypatch: pytest.MonkeyPatch) -> None:
    """Enter the fault and its fact in the lists of the product, for one test."""
    monkeypatch.setattr(faults, "FAULTS", (*faults.FAULTS, Defective))
    monkeypatch.setitem(FOLDS, Undrawable, lambda projection, change, fact: fact.missing)
