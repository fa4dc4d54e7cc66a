"""Recompute a value only when one of its inputs has changed.

While a `Memo` is active, it keeps the result of each `@followed` function, and records what the function has
read: database tables, and the results of other decorated functions. Anything else that can change, such as
the time or the memory of the process, must be read in a `@polled` function. Without an active memo, as in a
view, the decorators have no effect.

Arguments are positional and hashable. Results are read-only, and are compared with `==`. Django compares
model instances only by their keys, so a result may be an instance, but must not contain one.
"""

import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from functools import wraps
from inspect import unwrap
from typing import Any, TypeVar, TypeVarTuple

from django.db.models import Model

from k8sarch.database import changes

Arguments = TypeVarTuple("Arguments")
T = TypeVar("T")
Call = tuple[Callable[..., Any], tuple[Any, ...]]


@dataclass(slots=True)
class Result:
    """The value of a call, the round in which it was last checked, and what the call has read."""

    value: Any
    round: int
    is_polled: bool
    tables: changes.Versions = field(default_factory=dict)
    inputs: dict[Call, Any] = field(default_factory=dict)


class Memo:
    """The results of decorated functions. Each is checked at most once in a round. None is ever dropped, so
    replace a memo from time to time. Only one thread may use it at a time."""

    def __init__(self) -> None:
        self.results: dict[Call, Result] = {}
        self.round = 0
        self.inputs: dict[Call, Any] = {}  # of the function that is running

    def begin_round(self) -> None:
        self.round += 1

    @contextmanager
    def activate(self) -> Iterator[None]:
        """Use this memo in this thread. Do not read from it in a transaction, which may be rolled back."""
        _active.memo = self
        try:
            yield
        finally:
            _active.memo = None

    def provide(self, function: Callable[..., T], *arguments: object, value: T) -> None:
        """Set the result of a polled function for this round, so that it is not called."""
        self.results[unwrap(function), arguments] = Result(value, self.round, is_polled=True)

    def value_of(self, call: Call, *, is_polled: bool) -> Any:
        result = self.results.get(call)
        if result is None or not self.is_current(result):
            earlier, result = result, self.compute(call, is_polled=is_polled)
            if earlier and not isinstance(result.value, Model) and result.value == earlier.value:
                result.value = earlier.value  # `is_current` compares identities
            self.results[call] = result
        result.round = self.round
        return result.value

    def is_current(self, result: Result) -> bool:
        if result.round == self.round:
            return True
        if result.is_polled or not changes.are_current(result.tables):
            return False
        return all(
            self.value_of(call, is_polled=self.results[call].is_polled) is value
            for call, value in result.inputs.items()
        )

    def compute(self, call: Call, *, is_polled: bool) -> Result:
        function, arguments = call
        outer, self.inputs = self.inputs, {}
        try:
            with changes.recording_reads() as tables:
                return Result(function(*arguments), self.round, is_polled, tables, self.inputs)
        finally:
            self.inputs = outer


class Active(threading.local):
    memo: Memo | None = None


_active = Active()


def followed(function: Callable[[*Arguments], T]) -> Callable[[*Arguments], T]:
    """Call the function again only if a table or a result that it has read has changed."""
    return _memoize(function, is_polled=False)


def polled(function: Callable[[*Arguments], T]) -> Callable[[*Arguments], T]:
    """Call the function once in each round. It should be cheap, and leave queries to followed functions."""
    return _memoize(function, is_polled=True)


def _memoize(function: Callable[[*Arguments], T], *, is_polled: bool) -> Callable[[*Arguments], T]:
    @wraps(function)
    def wrapper(*arguments: *Arguments) -> T:
        memo, call = _active.memo, (function, arguments)
        if memo is None:
            return function(*arguments)
        value: T = memo.value_of(call, is_polled=is_polled)
        memo.inputs[call] = value
        return value

    return wrapper
