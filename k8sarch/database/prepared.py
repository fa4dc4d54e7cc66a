"""Queries whose SQL is built once.

Django builds the SQL of a queryset every time it runs. That time adds up when a whole class connects. Use
`Prepared` only for queries that run for each socket or command.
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
    """A reusable query. `build` returns its queryset. It is called once, with placeholders, so it must
    use its arguments only in filters.

    The methods take the values as keyword arguments: strings, numbers, UUIDs or datetimes. Each value must
    have the type of its field. A string is not converted to a UUID, and None matches nothing.
    """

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
        """Return the rows of a `values_list`. The values are not converted, so JSON is a string. On SQLite,
        UUIDs are strings too."""
        with connection.cursor() as cursor:
            cursor.execute(*self.bound(arguments))
            return cursor.fetchall()


def for_database(value: Any) -> Any:
    field = CONVERTED.get(type(value))
    return value if field is None else field.get_db_prep_value(value, connection)
