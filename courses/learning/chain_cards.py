"""Grade the order in which a learner has put the cards of a causal chain.

The cards are plain data, described in `k8sarch.sandbox.checks.question`.
"""

from collections.abc import Sequence
from typing import Any

from courses import formats

Card = dict[str, Any]


def solution(cards: Sequence[Card]) -> list[Card]:
    """The cards that form the answer, in the recorded order."""
    return sorted((card for card in cards if "place" in card), key=lambda card: card["place"])


def told(cards: Sequence[Card]) -> tuple[tuple[str, str], ...]:
    """The answer for a handout: each sentence with the time since the first."""
    steps = [(card["moment"]["at"], card["message"]) for card in solution(cards)]
    return tuple((formats.in_clock(at - steps[0][0]), message) for at, message in steps)


def first_mistake(cards: Sequence[Card], order: Sequence[int]) -> int | None:
    """The index of the first card that is wrong, or that comes before one of its causes. Returns None if the
    answer is right. `order` has the indexes of all cards, of which the first ones form the answer.
    """
    placed: set[int] = set()
    for index in order[: len(solution(cards))]:
        if not placed.issuperset(cards[index].get("needs", [index])):
            return index
        placed.add(index)
    return None
