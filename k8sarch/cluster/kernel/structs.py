"""A class decorator for the small values that a cluster makes by the thousand, such as messages."""

from dataclasses import dataclass, field
from operator import attrgetter
from typing import Any, TypeVar, dataclass_transform

T = TypeVar("T")


@dataclass_transform(field_specifiers=(field,))
def struct(cls: type[T]) -> type[T]:
    """Make a dataclass with slots that is pickled as the arguments of its constructor.

    Measured against a named tuple: it is made, pickled and unpickled in about two thirds of the time, and its
    fields are read faster. Never modify one. It is not frozen only because that would make it slow again.
    """
    struct_class: Any = dataclass(slots=True)(cls)
    if len(struct_class.__match_args__) > 1:  # else attrgetter returns no tuple
        get_values = attrgetter(*struct_class.__match_args__)
        struct_class.__reduce__ = lambda self: (struct_class, get_values(self))
    return struct_class
