"""Find all rows that refer to a row, through the models. So new tables are never missed."""

from collections.abc import Iterator
from typing import Any

from django.db import models


def related_rows(row: models.Model) -> Iterator[tuple[type[models.Model], str, models.QuerySet[Any]]]:
    """Yield (model, field name, rows) for every foreign key to the table of `row`."""
    for relation in row._meta.get_fields(include_hidden=True):
        if isinstance(relation, models.ManyToOneRel | models.OneToOneRel):
            model, name = relation.related_model, relation.field.name
            yield model, name, model._default_manager.filter(**{name: row})


def row_data(row: models.Model, *, without: str = "") -> dict[str, Any]:
    """The fields of a row as plain data, except `without`. A related row is given as its text."""
    data = {}
    for field in row._meta.concrete_fields:
        if field.name == without or isinstance(field, models.BinaryField):
            continue
        value = getattr(row, field.name)
        data[field.name] = str(value) if isinstance(value, models.Model) else value
    return data
