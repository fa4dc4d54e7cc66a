"""Finds the role bindings of a subject, so that authorization need not read all bindings for each request."""

from bisect import bisect_left

from ..api.document import Document
from .authentication import ACCOUNT_PREFIX

BINDINGS = ("clusterrolebindings", "rolebindings")

Subject = tuple[str, str, str]  # the namespace of the binding or "", "User" or "Group", and the name


class BindingIndex:
    """The sorted keys of the bindings of each subject. A service account is entered as its user."""

    __slots__ = ("keys",)

    def __init__(self) -> None:
        self.keys: dict[Subject, tuple[str, ...]] = {}

    def replace(self, key: str, old: Document | None, new: Document | None) -> None:
        """Take over a binding that was created, changed or deleted."""
        for subject in subjects_of(old):
            keys = self.keys.pop(subject)
            place = bisect_left(keys, key)
            if len(keys) > 1:
                self.keys[subject] = keys[:place] + keys[place + 1 :]
        for subject in subjects_of(new):
            keys = self.keys.get(subject, ())
            place = bisect_left(keys, key)
            self.keys[subject] = (*keys[:place], key, *keys[place:])


def subjects_of(binding: Document | None) -> list[Subject]:
    """The subjects of a binding, each once."""
    if binding is None:
        return []
    scope = binding["metadata"].get("namespace", "")
    subjects = (
        (scope, "User", f"{ACCOUNT_PREFIX}{each.get('namespace') or scope}:{each['name']}")
        if each["kind"] == "ServiceAccount"
        else (scope, each["kind"], each["name"])
        for each in binding.get("subjects") or ()
    )
    return list(dict.fromkeys(subjects))
