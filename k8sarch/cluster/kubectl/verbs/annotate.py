"""`kubectl annotate`: sets and removes annotations."""

from ...api.document import Document
from .label import Label


class Annotate(Label):
    """Changes annotations."""

    usage = "kubectl annotate TYPE NAME KEY=VALUE… KEY-… [--overwrite] [--list]"
    field, noun = "annotations", "annotation"

    def check_setting(self, word: str) -> None:
        """An annotation can have any value."""

    def operation(self, present: Document) -> str:
        return "annotated"

    def conflicts(self, taken: Document) -> list[str]:
        found = "; ".join(f"'{key}' already has a value ({value})" for key, value in taken.items())
        return [f"error: --overwrite is false but found the following declared annotation(s): {found}"]
