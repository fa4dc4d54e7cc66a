"""Says what has happened in a cluster, for the page of a moment and for previews of its link."""

from collections.abc import Mapping
from typing import Any

from django.utils.text import Truncator
from django.utils.translation import gettext as _

from k8sarch.sandbox.projection.turning_points import COMMAND

COMMAND_LETTERS_MAX = 100  # previews show about 200 letters in all


def summary_of(tables: Mapping[str, Mapping[str, Any]]) -> str:
    """Return the last command, the last turning point after it, and how many pods are ready.

    `tables` are those of a projection. Moments of early releases have no turning points.
    """
    points = sorted(tables.get("turning_points", {}).values(), key=lambda point: point["at"])
    commands = [point for point in points if point["event"] == COMMAND]
    sentences = []
    if commands:
        # The reader is not the person who gave the command.
        given = commands[-1]["message"]
        given = f"Somebody {given.removeprefix('You ')}" if given.startswith("You ") else given
        sentences.append(Truncator(given).chars(COMMAND_LETTERS_MAX))
        if points[-1] is not commands[-1]:
            sentences.append(points[-1]["message"])
    shop = tables["metrics"].get("shop", {})
    if shop.get("desired") and shop.get("service") is not None:
        sentences.append(_("{ready} of {desired} pods are believed ready.").format_map(shop))
    elif shop.get("desired"):
        sentences.append(_("{ready} of {desired} pods of the shop are believed ready.").format_map(shop))
    return " ".join(sentences)
