"""Makes the cards of the Explain step: one for each link from the learner's command to an effect.

`build_cards` returns plain data, or None if the record has no chain with every link that the lesson names.
"""

import re
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from hashlib import sha256
from itertools import islice
from typing import Any

from k8sarch.cluster import Change, ObjectStored, RoundEnded, has_fact
from k8sarch.sandbox.checks.effects import EFFECTS
from k8sarch.sandbox.checks.evidence import Evidence
from k8sarch.sandbox.checks.links import LINKS, Causes, Find, Link, RecordedLink

LINKS_MIN, LINKS_MAX = 3, 7  # cards that form the answer
WRONG_MAX = 3  # wrong cards
# How many effects are tried, oldest first. A broken shop has two failed requests a second; trying one takes
# 50 µs.
EFFECTS_TRIED_MAX = 2_000
PLACEHOLDERS = ("pod", "node")
PLACEHOLDER = re.compile(r"\{([^}]*)\}")

NameShortener = Callable[[str], str]  # replaces the keys of pods in a text by their short names


@dataclass(frozen=True, slots=True)
class Explained:
    """The chain that a lesson asks for: the names of the `links` that lead to the effect, and the `wrong`
    cards, each with the reason why it is wrong. Both may contain placeholders. In a reason, the name of a
    link stands for its instant. `own`: the links that the lesson defines; the effect can be one, too."""

    effect: str
    arguments: dict[str, Any] = field(default_factory=dict)
    links: tuple[str, ...] = ()
    wrong: tuple[tuple[str, str], ...] = ()
    own: dict[str, RecordedLink] = field(default_factory=dict)

    def link(self, name: str) -> Callable[[Causes], Link | None]:
        """Return the function that finds the link with that name."""
        return self.own.get(name) or LINKS[name]

    def effects(self, evidence: Evidence) -> Iterator[Change]:
        """The recorded effects that can be asked about, oldest first."""
        own = self.own.get(self.effect)
        return own.effects(evidence) if own else EFFECTS[self.effect](evidence, **self.arguments)


def build_cards(
    find: Find, evidence: Evidence, asked: Explained, called: NameShortener, seed: str, after: int = 0
) -> list[dict[str, Any]] | None:
    """Return the cards in random order, which depends only on `seed`.

    - A card of the chain: {"message", "moment", "place", "needs"}. `place` counts from 0 in the recorded
      order. `needs` are the indexes of the cards that must come before it.
    - A wrong card: {"message", "because"}, with the reason as a list of texts and moments.

    A moment is {"at", "after"}: its instant, and the time since the first card, in microseconds.
    """
    chain = next(filter(None, find_chains(find, evidence, asked, after)), None)
    if chain is None:
        return None
    start = min(link.at for link in chain.values())

    def moment(link: Link) -> dict[str, int]:
        return {"at": link.at, "after": link.at - start}

    values = _placeholder_values(chain[asked.effect].change, called)
    values |= {name: moment(link) for name, link in chain.items()}
    links = _in_recorded_order(chain)
    cards: list[dict[str, Any]] = [
        {
            "message": link.message if name == "command" else called(link.message),
            "moment": moment(link),
            "place": place,
            "needs": _find_prerequisites(find, evidence, asked, links, place),
        }
        for place, (name, link) in enumerate(links)
    ]
    cards += [
        {
            "message": "".join(_fill_placeholders(message, values)),
            "because": _fill_placeholders(because, values),
        }
        for message, because in asked.wrong
    ]
    order = sorted(range(len(cards)), key=lambda index: sha256(f"{seed}/{index}".encode()).digest())
    for card in cards[: len(links)]:
        card["needs"] = sorted(map(order.index, card["needs"]))
    return [cards[index] for index in order]


def find_chains(
    find: Find, evidence: Evidence, asked: Explained, after: int = 0
) -> Iterator[dict[str, Link] | None]:
    """Yield the links by name for each effect after the change with that number, oldest first; None if one is
    not recorded. Effects do not count while the learner does the work of a component."""
    after = max([after, *(end.number for end in evidence.of(RoundEnded))])
    effects = (effect for effect in asked.effects(evidence) if effect.number > after)
    for effect in islice(effects, EFFECTS_TRIED_MAX):
        yield _chain_to(find, evidence, effect, asked)


def _chain_to(find: Find, evidence: Evidence, effect: Change, explained: Explained) -> dict[str, Link] | None:
    """Find the links by name, in the order of the lesson. Each is searched among the causes of the next link
    first, then among those of later links, because two chains may meet in one effect."""
    links: dict[str, Link] = {}
    later: list[Causes] = []
    for name in (explained.effect, *reversed(explained.links)):
        searches = reversed(later) if later else (Causes(find, evidence, effect),)
        link = next(filter(None, map(explained.link(name), searches)), None)
        if link is None:
            return None
        links[name] = link
        later.append(Causes(find, evidence, link.change))
    return dict(reversed(links.items()))


# The order of the cards


def _in_recorded_order(chain: dict[str, Link]) -> list[tuple[str, Link]]:
    """Return the links by time; those of one instant in the order of the lesson."""
    return sorted(chain.items(), key=lambda entry: entry[1].at)


def _find_prerequisites(
    find: Find, evidence: Evidence, explained: Explained, links: list[tuple[str, Link]], place: int
) -> list[int]:
    """Return the indexes of the links that must come before the one at `place`: its causes, and all earlier
    ones if either is fixed."""
    _, link = links[place]
    causes = Causes(find, evidence, link.change)

    def is_cause(name: str, earlier: Link) -> bool:
        if earlier.change.number in causes.by_number:
            return True
        derived = explained.link(name)(
            causes
        )  # some links are not among the recorded causes, but found by them
        return derived is not None and derived.change == earlier.change

    return [
        before
        for before, (name, earlier) in enumerate(links[:place])
        if link.is_fixed or earlier.is_fixed or is_cause(name, earlier)
    ]


# Words


def _placeholder_values(effect: Change, shorten_names: NameShortener) -> dict[str, Any]:
    """Return the values of the lesson's placeholders: the pod and the node of the effect."""
    if has_fact(effect, ObjectStored):
        return {"pod": shorten_names(effect.fact.key), "node": effect.fact.node_name}
    fact = effect.fact
    pod = getattr(fact, "pod", "") or getattr(fact, "at_pod", "")
    address = next(
        (getattr(fact, name) for name in ("node", "by", "member", "leader") if hasattr(fact, name)),
        "",
    )
    return {"pod": shorten_names(pod), "node": address.partition("/")[0]}


def _fill_placeholders(text: str, values: dict[str, Any]) -> list[Any]:
    """Split the text at its placeholders and replace each by its value: a name or a moment."""
    pieces = PLACEHOLDER.split(text)
    return [values[piece] if index % 2 else piece for index, piece in enumerate(pieces) if piece]
