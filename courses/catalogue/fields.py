"""The types of the values that authors write. `yaml_text` reads every scalar as text, so these convert it."""

import re
from collections.abc import Callable, Collection, Mapping
from dataclasses import dataclass
from inspect import signature
from typing import Annotated, Any, Self, get_args

from pydantic import (
    AfterValidator,
    BeforeValidator,
    Field,
    GetCoreSchemaHandler,
    GetJsonSchemaHandler,
    GetPydanticSchema,
    ValidateAs,
    WithJsonSchema,
    model_validator,
)
from pydantic_core import CoreSchema, core_schema

from courses.catalogue import prose
from courses.catalogue.document import Expected, Key, Mistake, Model, T, require_known
from k8sarch.components import COMPONENTS
from k8sarch.explain.script import parse_script
from k8sarch.sandbox.checks import CHECKS, SCENES

NUMBER = re.compile(r"\d{1,9}", re.ASCII)
REFERENCE = re.compile(r"[a-zA-Z0-9*][a-zA-Z0-9./*_-]*", re.ASCII)
CAST_MAX = 5
CAST_WORDS = ("kubectl", "load-balancer", "zones")  # parts of the picture that have no reference
INJECTED_ARGUMENTS = (
    "evidence",
    "since",
    "causes",
)  # arguments of checks and links that do not come from the lesson


@dataclass(frozen=True, eq=False)
class OneOf:
    """Annotates a text that must be one of `names`. `noun` says in error messages what they name."""

    noun: str
    names: Collection[str]

    def check(self, name: str) -> str:
        require_known(self.noun, name, self.names)
        return name

    def __get_pydantic_core_schema__(self, source: type, handler: GetCoreSchemaHandler) -> CoreSchema:
        return core_schema.no_info_after_validator_function(self.check, handler(source))

    def __get_pydantic_json_schema__(self, schema: CoreSchema, handler: GetJsonSchemaHandler) -> Any:
        return {"enum": sorted(self.names)}


def text_stands_for(key: str, model: type[Model]) -> BeforeValidator:
    """Annotate a model for which an author can write only the text of one key."""

    def expand(value: object) -> object:
        return {key: value} if isinstance(value, str) else value

    return BeforeValidator(expand, json_schema_input_type=str | model)


def must_match(pattern: str | re.Pattern[str], description: str) -> AfterValidator:
    """Annotate a text that must match `pattern`. `description` completes "'x' is not"."""

    def check(text: str) -> str:
        if not re.fullmatch(pattern, text):
            raise Mistake(f"{text!r} is not {description}")
        return text

    return AfterValidator(check)


def pairs_from(mapping_type: Any) -> Any:
    """Annotate pairs that an author writes as a mapping of this type."""
    return ValidateAs(mapping_type, lambda mapping: tuple(mapping.items()))


def check_arguments(
    functions: Mapping[str, Callable[..., Any]], name: str, arguments: Mapping[str, Any], *keys: Key
) -> None:
    """Raise a Mistake at `keys` unless the check or measure `name` takes these arguments."""
    call = signature(functions[name])
    injected = [None for parameter in call.parameters if parameter in INJECTED_ARGUMENTS]
    try:
        call.bind(*injected, **arguments)
    except TypeError as error:
        raise Mistake(f"{name!r} cannot be used like this: {error}", *keys) from error


def _strip_text(text: str) -> str:
    if text.isspace():
        raise Expected("text")
    return text.strip()


def _check_script(lines: tuple[str, ...]) -> tuple[str, ...]:
    """Return the lines without the white space around them. Raises CommandError, which is a ValueError."""
    parse_script(lines, awaits=True)  # so that any line of the shell is valid
    return tuple(line.strip() for line in lines)


def _check_cast_member(member: str) -> str:
    if member not in CAST_WORDS and not ("/" in member and REFERENCE.fullmatch(member)):
        raise Mistake(
            f"{member!r} is not a reference like pods/shop/web-*, nor one of {', '.join(CAST_WORDS)}"
        )
    return member


def _check_cast_size(cast: tuple[str, ...]) -> tuple[str, ...]:
    if len(cast) > CAST_MAX:
        raise Mistake(f"a cast has at most {CAST_MAX} entries; one with * can stand for several things")
    return cast


def _parse_number(value: object) -> int:
    if not isinstance(value, str) or not NUMBER.fullmatch(value.strip()):
        raise Expected("a whole number")
    return int(value)


def _parse_yes_or_no(value: object) -> bool:
    if value not in ("yes", "no"):
        raise Expected("yes or no")
    return value == "yes"


def _accept_text_for_list(source: Any, handler: GetCoreSchemaHandler) -> CoreSchema:
    """Extend the schema of a list, so that a text stands for a list with only that text."""
    list_schema = handler(source)
    entry_schema = handler.generate_schema(get_args(source)[0])
    return core_schema.no_info_before_validator_function(
        lambda value: (value,) if isinstance(value, str) else value,
        list_schema,
        json_schema_input_schema=core_schema.union_schema([entry_schema, list_schema]),
    )


def _unwrap_list(value: object) -> object:
    return value[0] if isinstance(value, tuple) and len(value) == 1 else value


NOT_EMPTY = Field(min_length=1)
ListOrText = Annotated[tuple[T, ...], GetPydanticSchema(_accept_text_for_list)]
"""A list. Instead of a list with one text, an author can write that text."""
OneOrMore = Annotated[tuple[T, ...], NOT_EMPTY, GetPydanticSchema(_accept_text_for_list)]
"""Like ListOrText, but not empty."""
Single = Annotated[T, BeforeValidator(_unwrap_list)]
"""One value, which an author can also write as a list with one entry."""

Line = Annotated[str, NOT_EMPTY]
Lines = OneOrMore[Line]
ScriptLines = Annotated[Lines, AfterValidator(_check_script)]
"""Lines in the language of `k8sarch.explain.script`."""
Markdown = Annotated[Line, AfterValidator(prose.check_inline)]
Text = Annotated[Markdown, AfterValidator(_strip_text)]
"""Markdown without the white space around it."""
Number = Annotated[int, BeforeValidator(_parse_number)]
YesOrNo = Annotated[bool, BeforeValidator(_parse_yes_or_no), WithJsonSchema({"enum": ["yes", "no"]})]

Pairs = tuple[tuple[str, str], ...]
Url = Annotated[str, must_match(r"(?s)https://.*", "an address that begins with https://")]
Links = Annotated[Pairs, pairs_from(dict[str, Url])]
"""The titles and URLs of web pages."""

Misconception = Annotated[str, must_match(r"[a-z0-9]+(-[a-z0-9]+)*", "a valid tag like pods-move")]
Scene = Annotated[Text, OneOf("scene", SCENES)]
Reference = Annotated[str, must_match(REFERENCE, "a reference like pods/shop/web-*")]
Focus = Single[Reference]
Cast = Annotated[
    OneOrMore[Annotated[str, AfterValidator(_check_cast_member)]], AfterValidator(_check_cast_size)
]
"""The few things that a step is about. Without them, the page derives them; see js/lesson/cast.js."""
ComponentKey = Annotated[str, OneOf("component", COMPONENTS)]
CheckName = Annotated[Text, OneOf("check", CHECKS)]
Arguments = Annotated[dict[str, Any], Field(alias="with")]
"""The arguments of a check, a measure or a gauge, by name."""


class CheckCall(Model):
    """The keys that name a check of the history, and its arguments."""

    check: CheckName
    arguments: Arguments = {}

    @model_validator(mode="after")
    def _check_arguments(self) -> Self:
        check_arguments(CHECKS, self.check, self.arguments, "check")
        return self
