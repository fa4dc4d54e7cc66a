"""Queries whose SQL is built once.

Django needs longer to build the SQL of a small query than the database needs to answer it. Use `Prepared`
only for queries that run for each socket or command, where a whole class multiplies that time.
"""

from collections.abc import Callable
from datetime import datetime
from functools import cached_property
from inspect import signature
from typing import Any
from uuid import UUID

from django.db import connection
from django.db.models import DateTimeField, Expression, Field, QuerySet, UUIDField

CONVERTED: dict[type, Field] = {UUID: UUIDField(), datetime: DateTimeField()}


class Argument(Expression):
    """Stands for a value while the SQL is built."""

    def __init__(self, name: str) -> None:
        super().__init__(output_field=Field())
        self.name = name

    def as_sql(self, compiler: Any, connection: Any) -> tuple[str, tuple[Any, ...]]:
        return "%s", (self,)


class Prepared:
    """The queryset that `build` returns. It is called once, with placeholders, so it may only pass its
    arguments to `filter`. The methods take the values by name: texts, numbers, UUIDs or datetimes. Each must
    have the type of its field: no text is converted to a UUID, and None matches nothing."""

    def __init__(self, build: Callable[..., QuerySet]) -> None:
        self.build = build

    @cached_property
    def queryset(self) -> QuerySet:
        return self.build(*map(Argument, signature(self.build).parameters))

    @cached_property
    def statement(self) -> tuple[str, tuple[Any, ...]]:
        return self.queryset.all().query.sql_with_params()

    def bound(self, arguments: dict[str, Any]) -> tuple[str, list[Any]]:
        sql, parameters = self.statement
        values = [arguments[each.name] if isinstance(each, Argument) else each for each in parameters]
        return sql, [for_database(value) for value in values]

    def objects(self, **arguments: Any) -> list[Any]:
        """Return model instances with their annotations. `select_related` is not supported."""
        return list(self.queryset.model._base_manager.raw(*self.bound(arguments)))

    def first(self, **arguments: Any) -> Any:
        """Return the first of `objects`, or None."""
        return next(iter(self.objects(**arguments)), None)

    def rows(self, **arguments: Any) -> list[tuple[Any, ...]]:
        """Return the rows of a `values_list`. Django does not convert them: JSON is a text, and on SQLite so
        are UUIDs and times."""
        with connection.cursor() as cursor:
            cursor.execute(*self.bound(arguments))
            return cursor.fetchall()


def for_database(value: Any) -> Any:
    field = CONVERTED.get(type(value))
    return value if field is None else field.get_db_prep_value(value, connection)
