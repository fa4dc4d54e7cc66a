"""Text as a list of lines."""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from ...kernel.cost import charge, meter
from ..call import Call, Unfinished
from ..credit import SLICE_COST
from ..task import TEXT_BYTES, size_of_memory

LINES_MAX = 20_000


def split_lines(text: str) -> list[str]:
    """Return the lines without their line feeds."""
    charge(text.count("\n") // 5)
    return text.removesuffix("\n").split("\n") if text else []


def join_lines(lines: list[str]) -> str:
    """Return lines as a text."""
    charge(len(lines) // 20 + sum(map(len, lines)) // 100)
    return "\n".join(lines) + "\n" if lines else ""


class LastResult(str):
    """The result of a line after which the rest of its file is skipped."""


@dataclass(slots=True)
class MapProgress:
    """`files`: the name, the lines and the results so far of each input. `has_more`: whether the standard
    input can go on. `bytes`: of the files and the results. `state`: what the command remembers between
    lines."""

    files: list[tuple[str, list[str], list[str | None]]]
    has_more: bool
    bytes: int
    state: Any = None

    @property
    def count(self) -> int:
        """The number of lines in all files."""
        return sum(len(lines) for _, lines, _ in self.files)

    @property
    def size(self) -> int:
        """The bytes that it holds."""
        return self.bytes + size_of_memory(self.state)


def saved_state(call: Call) -> Any:
    """Return the state that the command gave to `map_lines` before it was interrupted, or None."""
    return call.task.progress and call.task.progress.state


def map_lines(
    call: Call,
    names: list[str],
    function: Callable[[str, int, int], str | None],
    is_stream: bool = False,
    state: Any = None,
) -> MapProgress:
    """Call `function(line, its number from 1, number of lines)` for each line of the named inputs. With
    `is_stream`, the input is the lines that have arrived.

    Raises Unfinished after the cost of a slice. The command is then called again, so it must have no effect
    before it calls this function.
    """
    progress: MapProgress | None = call.task.progress
    if progress is None:
        text, has_more = call.some() if is_stream else ("", False)
        inputs = [("-", text)] if is_stream else call.inputs(names)
        progress = MapProgress([(name, split_lines(text), []) for name, text in inputs], has_more, 0, state)
        progress.bytes = sum(len(text) + TEXT_BYTES * text.count("\n") for _, text in inputs)
    call.task.progress = progress
    limit = meter.spent + SLICE_COST
    for _, lines, results in progress.files:
        while len(results) < len(lines) and not (results and isinstance(results[-1], LastResult)):
            if meter.spent > limit:
                raise Unfinished
            charge(1)
            result = function(lines[len(results)], len(results) + 1, len(lines))
            results.append(result)
            progress.bytes += TEXT_BYTES + len(result) if result else 0
    call.task.progress = None
    return progress


def print_mapped(call: Call, names: list[str], function: Callable[[str, int, int], str | None]) -> None:
    """Print the results of `map_lines`, one on each line. Raises Unfinished."""
    for _, _, results in map_lines(call, names, function).files:
        call.print(join_lines([result for result in results if result is not None]))
