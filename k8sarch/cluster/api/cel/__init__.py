"""The Common Expression Language (CEL), in which users write rules for their objects."""

from .evaluation import COST_MAX, Evaluation
from .library import NONE, Authorizer, Decision, Failure, Maybe
from .parser import CelError, parse_expression

__all__ = [
    "COST_MAX",
    "NONE",
    "Authorizer",
    "CelError",
    "Decision",
    "Evaluation",
    "Failure",
    "Maybe",
    "parse_expression",
]
