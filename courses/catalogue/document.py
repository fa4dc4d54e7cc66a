"""Validate YAML with pydantic, and report the first mistake with its file, its line and a plain sentence.

Models and their validators know nothing of files. They raise `Mistake` or `Expected`, and
`Document.locate_mistakes` turns that, and pydantic's own errors, into a `LessonError`.
"""

from collections.abc import Collection, Hashable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from difflib import get_close_matches
from functools import cache
from pathlib import Path
from typing import Annotated, Any, Self, TypeVar, cast

from pydantic import BaseModel, ConfigDict, Field, TypeAdapter, ValidationError, model_validator
from pydantic.json_schema import SkipJsonSchema

from courses.catalogue import yaml_text
from courses.catalogue.yaml_text import Mapping, YamlError

T = TypeVar("T")
Key = str | int  # of a mapping, or the index in a list
Derived = Annotated[T, SkipJsonSchema(), Field(exclude=True)]
"""A field of a model that our code fills in. Authors cannot write it."""

EXPECTED_BY_ERROR_TYPE = {
    "string_type": "text",
    "tuple_type": "a list",
    "dict_type": "keys and values",
    "model_type": "keys and values",
}


class LessonError(ValueError):
    """An invalid lesson. The message is "FILE:LINE: what is wrong"."""

    def __init__(self, path: Path | str, line: int, message: str) -> None:
        super().__init__(f"{path}:{line}: {message}")
        self.path = str(path)
        self.line = line
        self.message = message


class Mistake(ValueError):
    """An author's mistake, as a whole sentence. `keys` lead from the value that is being validated to it."""

    def __init__(self, message: str, *keys: Key) -> None:
        super().__init__(message)
        self.keys = keys


class Expected(ValueError):
    """A value has the wrong form. The message completes "'minutes' must be", as in "a whole number"."""


def require_known(noun: str, name: str, known_names: Collection[str], *keys: Key) -> None:
    """Raise a Mistake at `keys` if `name` is unknown. It suggests the nearest name, or else lists all."""
    if name in known_names:
        return
    if nearest := get_close_matches(name, known_names, n=1):
        advice = f"did you mean {nearest[0]!r}?"
    else:
        advice = f"known {noun}s: {', '.join(sorted(known_names))}"
    raise Mistake(f"unknown {noun} {name!r}; {advice}", *keys)


class Model(BaseModel):
    """Keys and values that an author writes. The validator of a model is built when it is first used."""

    model_config = ConfigDict(frozen=True, extra="forbid", defer_build=True)

    @classmethod
    @cache
    def known_keys(cls) -> frozenset[str]:
        """The keys that an author can write."""
        return frozenset(field.alias or name for name, field in cls.model_fields.items() if not field.exclude)

    @classmethod
    def refuse_unknown_keys(cls, data: dict[str, Any]) -> None:
        """Raise a Mistake if `data` has a key that this model lacks."""
        for key in data:
            require_known("key", key, cls.known_keys(), key)

    @model_validator(mode="before")
    @classmethod
    def _check_keys_first(cls, data: object) -> object:
        """Report a misspelt key as unknown, before pydantic reports the right one as missing."""
        if isinstance(data, dict) and cls.model_config["extra"] == "forbid":
            cls.refuse_unknown_keys(data)
        return data

    def require(self, *names: str) -> None:
        """Raise a Mistake unless the author has written these optional fields."""
        for name in names:
            if name not in self.model_fields_set:
                key = type(self).model_fields[name].alias or name
                raise Mistake(f"{key!r} is missing", key)

    def replace(self, **changes: Any) -> Self:
        """Return a copy with these changes, which are not validated."""
        return self.model_copy(update=changes)


class NamedModel(Model):
    """The content of a block in a lesson. Its name stands after the kind of the block: ```quiz why-odd."""

    name: Derived[str] = ""

    def to_part(self, name: str) -> Any:
        """Return what the lesson keeps of the block: by default, the model with its name. Raises Mistake."""
        return self.replace(name=name)


@dataclass(frozen=True, slots=True)
class Document:
    """A YAML mapping, and where it is written: in the file `path`, after `lines_before` lines."""

    data: Mapping
    path: Path | str
    lines_before: int = 0

    @classmethod
    def parse(cls, text: str, path: Path | str, lines_before: int = 0) -> Self:
        """Parse a text that is, or is part of, the file `path`. Raises LessonError."""
        try:
            data = yaml_text.read(text)
        except YamlError as error:
            raise LessonError(path, lines_before + error.line, error.message) from error
        if not isinstance(data, Mapping):
            raise LessonError(path, lines_before + 1, "expected keys and values, as in  say: Pull the plug")
        return cls(data, path, lines_before)

    @classmethod
    def read(cls, path: Path) -> Self:
        """Read a whole file. Raises LessonError."""
        return cls.parse(path.read_text(encoding="utf-8"), path)

    def validate(self, model: type[T], context: object = None) -> T:
        """Return the data as a `model`, whose validators get the `context`. Raises LessonError."""
        with self.locate_mistakes():
            return get_adapter(cast(Hashable, model)).validate_python(self.data, context=context)

    @contextmanager
    def locate_mistakes(self, *keys: Key) -> Iterator[None]:
        """Turn a Mistake or a ValidationError into a LessonError. `keys` lead to the checked value."""
        try:
            yield
        except Mistake as mistake:
            line, _subject = self._find([*keys, *mistake.keys])
            raise LessonError(self.path, line, str(mistake)) from mistake
        except ValidationError as error:
            raise self._explain(error, keys) from error

    def _explain(self, error: ValidationError, outer_keys: Sequence[Key]) -> LessonError:
        """Put the first of pydantic's errors into plain words."""
        details = error.errors()[0]
        keys = [*outer_keys, *details["loc"]]
        if keys[-1:] == ["[key]"]:  # the key itself is invalid, not its value
            keys.pop()
        value = details["input"]
        cause = details.get("ctx", {}).get("error")
        if isinstance(cause, Mistake):
            keys += cause.keys
        line, subject = self._find(keys)
        if cause and not isinstance(cause, Expected):
            message = str(cause)
        elif details["type"] == "missing":
            message = f"{keys[-1]!r} is missing"
        elif details["type"] == "too_short" or value == "":
            message = f"{subject} is empty"
        else:
            expected = cause or EXPECTED_BY_ERROR_TYPE.get(details["type"], "something else")
            message = f"{subject} must be {expected}"
            if isinstance(value, str):
                message += f", not {value!r}"
        return LessonError(self.path, line, message)

    def _find(self, keys: Sequence[Key]) -> tuple[int, str]:
        """Return the line in the file to which `keys` lead, and what to call the value there.

        A key that is not written leads to the first line of its mapping. No keys lead to the line before the
        document, which opens its block.
        """
        value: Any = self.data
        line, name, subject = 0, "", "this"
        for key in keys:
            if isinstance(value, Mapping) and isinstance(key, str) and key in value:
                line, value, name = value.lines[key], value[key], key
                subject = repr(name)
            elif isinstance(value, Mapping):
                line = value.first_line or line
            elif isinstance(value, tuple) and isinstance(key, int):
                value = value[key]
                subject = f"an entry of {name!r}"
                if isinstance(value, Mapping):
                    line = value.first_line or line
        return max(1, self.lines_before + line), subject


@cache
def get_adapter(model: Any) -> TypeAdapter[Any]:
    """Return pydantic's validator for a model or any other type."""
    return TypeAdapter(model)
