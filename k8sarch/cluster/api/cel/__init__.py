"""The Common Expression Language (CEL), in which users write rules for their objects."""

from .evaluation import COST_MAX, Evaluation
from .library import NONE, Failure, Maybe
from .parser import CelError, parsed

__all__ = ["COST_MAX", "NONE", "CelError", "Evaluation", "Failure", "Maybe", "parsed"]
