"""An operation that makes the first migration of a large app faster."""

from typing import Any

from django.db.migrations import CreateModel
from django.db.migrations.operations.base import Operation
from django.db.migrations.state import ProjectState


class CreateModels(Operation):
    """Several `CreateModel` operations in one. After each separate operation, Django builds all related model
    classes again, which takes seconds for a large app."""

    reversible = False

    def __init__(self, operations: list[CreateModel]) -> None:
        self.operations = operations

    def state_forwards(self, app_label: str, state: ProjectState) -> None:
        vars(state).pop("apps", None)  # the cached model classes
        for operation in self.operations:
            operation.state_forwards(app_label, state)

    def database_forwards(self, *arguments: Any, **options: Any) -> None:
        for operation in self.operations:
            operation.database_forwards(*arguments, **options)

    def describe(self) -> str:
        return f"Create {len(self.operations)} models"
