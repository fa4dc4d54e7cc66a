"""The block `explain`: the learner puts the causes of an effect in order."""

from functools import cached_property
from typing import Any, ClassVar, Self

from pydantic import model_validator

from courses.catalogue.document import Mistake, Model, NamedModel, require_known
from courses.catalogue.fields import Arguments, Lines, Text, YesOrNo
from k8sarch.sandbox.checks import (
    EFFECTS,
    LINKS,
    LINKS_MAX,
    LINKS_MIN,
    PLACEHOLDER,
    PLACEHOLDERS,
    WRONG_MAX,
    Explained,
    RecordedLink,
)


class OwnLink(Model):
    """A link of the chain that the lesson defines: a recorded `fact` whose fields match `where`."""

    fact: Text
    where: dict[str, Any] = {}
    message: Text = ""
    condition: YesOrNo = False

    def to_link(self) -> RecordedLink:
        return RecordedLink(self.fact, tuple(self.where.items()), self.message, is_condition=self.condition)


class Explain(NamedModel):
    """The question after the experiment: how did the effect `of` come about? `links` lead to it, and `wrong`
    has cards that do not, each with the reason.
    """

    kind: ClassVar[str] = "explain"

    ask: Text
    exam_ask: Text = ""
    of: Text
    arguments: Arguments = {}
    facts: dict[str, OwnLink] = {}
    links: Lines
    wrong: dict[str, Text]

    @model_validator(mode="after")
    def _check_chain(self) -> Self:
        require_known("effect", self.of, [*EFFECTS, *self.facts], "of")
        for link in self.links:
            require_known("link", link, [*LINKS, *self.facts], "links")
        chain = (*self.links, self.of)
        if len(set(chain)) != len(chain):
            raise Mistake("a chain must have each link once and end with its effect", "links")
        if not LINKS_MIN <= len(chain) <= LINKS_MAX:
            message = f"a chain has {LINKS_MIN} to {LINKS_MAX} links with its effect, not {len(chain)}"
            raise Mistake(message, "links")
        return self

    @model_validator(mode="after")
    def _check_wrong_cards(self) -> Self:
        if not 1 <= len(self.wrong) <= WRONG_MAX:
            raise Mistake(f"'wrong' must have 1 to {WRONG_MAX} cards, each with a reason", "wrong")
        for card, reason in self.wrong.items():
            for name in PLACEHOLDER.findall(card):
                require_known("placeholder", name, PLACEHOLDERS, "wrong", card)
            for name in PLACEHOLDER.findall(reason):  # a reason can also name the instant of a link
                require_known("placeholder", name, [*PLACEHOLDERS, *self.links, self.of], "wrong", card)
        return self

    @cached_property
    def asked(self) -> Explained:
        """What the sandbox needs to make the cards from the history of the learner's cluster."""
        own_links = {name: link.to_link() for name, link in self.facts.items()}
        return Explained(self.of, self.arguments, self.links, tuple(self.wrong.items()), own_links)
