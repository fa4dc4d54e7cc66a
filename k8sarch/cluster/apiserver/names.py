"""Names that the API server generates.

Source: apiserver `pkg/storage/names/generate.go`.
"""

from ..kernel.rng import Rng

SUFFIX_LETTERS = "bcdfghjklmnpqrstvwxz2456789"
SUFFIX_LENGTH = 5
GENERATED_BASE_MAX = 58


def generated_name(base: str, rng: Rng) -> str:
    """`base` and five random letters that cannot form a word."""
    return base[:GENERATED_BASE_MAX] + "".join(rng.pick(SUFFIX_LETTERS) for _ in range(SUFFIX_LENGTH))
