"""The block `figure`: a diagram in the text."""

from typing import Any, ClassVar, Self

from pydantic import ConfigDict

from courses.catalogue.document import Mistake, NamedModel, require_known
from k8sarch.diagrams import FIGURES


class Figure(NamedModel):
    """A figure of `k8sarch/diagrams/figures/`. All keys but `name` and `caption` are its content."""

    model_config = ConfigDict(extra="allow")
    kind: ClassVar[str] = "figure"

    caption: str = ""

    @property
    def data(self) -> dict[str, Any]:
        """The content."""
        return self.model_extra or {}

    def to_part(self, name: str) -> Self:
        name = name or self.name
        require_known("figure", name, FIGURES)
        try:
            FIGURES[name](self.data)
        except ValueError as error:
            raise Mistake(f"this figure cannot be drawn: {error}") from error
        return self.replace(name=name)
