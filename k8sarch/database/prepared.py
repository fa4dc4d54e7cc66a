"""Queries whose SQL is built once.

Django builds the SQL of a queryset every time it runs. That time adds up when a whole class connects. Use
`Prepared` only for queries that run for each socket, command or answer.
"""

from collections.abc import Callable
from datetime import datetime
from functools import cached_property
from inspect import signature
from typing import Any
from uuid import UUID

from django.db import connection
from django.db.models import DateTimeField, Expression, Field, QuerySet, UUIDField

CONVERTED: dict[type, "Field[Any, Any]"] = {UUID: UUIDField(), datetime: DateTimeField()}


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

    def __init__(self, build: Callable[..., QuerySet[Any]]) -> None:
        self.build = build

    @cached_property
    def queryset(self) -> QuerySet[Any]:
        return self.build(*map(Argument, signature(self.build).parameters))

    @cached_property
    def statement(self) -> tuple[str, tuple[Any, ...]]:
        return self.queryset.all().query.sql_with_params()

    @cached_property
    def columns(self) -> list[tuple[Any, list[Callable[..., Any]]]]:
        """Each selected column or annotation, with the functions that turn its values into Python's."""
        query = self.queryset.query
        selected = [field.cached_col for field in query.get_meta().concrete_fields]
        selected += query.annotation_select.values()
        return [
            (each, connection.ops.get_db_converters(each) + each.get_db_converters(connection))
            for each in selected
        ]

    def bound(self, arguments: dict[str, Any]) -> tuple[str, list[Any]]:
        sql, parameters = self.statement
        values = [arguments[each.name] if isinstance(each, Argument) else each for each in parameters]
        return sql, [for_database(value) for value in values]

    def objects(self, **arguments: Any) -> list[Any]:
        """Return model instances with their annotations. `select_related` and `only` are not supported."""
        return [self.instance(list(row)) for row in self.rows(**arguments)]

    def instance(self, values: list[Any]) -> Any:
        for index, (column, converters) in enumerate(self.columns):
            for convert in converters:
                values[index] = convert(values[index], column, connection)
        model, annotations = self.queryset.model, self.queryset.query.annotation_select
        names = [field.attname for field in model._meta.concrete_fields]
        made = model.from_db(connection.alias, names, values[: len(names)])
        vars(made).update(zip(annotations, values[len(names) :], strict=True))
        return made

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
