"""The parts of the console for helping learners."""

from typing import Any

from courses import catalogue
from courses.classroom.help import offers
from courses.classroom.parts import ConsolePart, ConsoleState, Selection
from courses.models import Hand, Help, Spotlight


class HelpPart(ConsolePart):
    """The selected learner's raised hand and spotlight, and this instructor's latest copy."""

    name = "side_help"
    live_templates = ("side_help",)
    depends_on = Selection.LEARNER

    def get_context(self, state: ConsoleState) -> dict[str, Any]:
        chosen = state.chosen
        if chosen is None:
            return {}
        return {
            "hand": Hand.objects.filter(membership=chosen, lowered_at=None).first(),
            "spotlight": Spotlight.objects.filter(membership=chosen, declined_at=None, ended_at=None).last(),
            "help": Help.objects.filter(membership=chosen, by=state.user.pk, sandbox__isnull=False).last(),
        }


class OffersPart(ConsolePart):
    """The latest offers, and the forms for new ones."""

    name = "side_offers"
    live_templates = ("offers_list",)

    def get_context(self, state: ConsoleState) -> dict[str, Any]:
        return {
            "offers": offers.rows_of(state.classroom),
            # Callables, because only the forms need these, and the live list does not.
            "offer_forms": offers.empty_forms,
            "offer_lessons": lambda: catalogue.current().lessons,
            "offer_members": lambda: offers.members_of(state.classroom),
        }
