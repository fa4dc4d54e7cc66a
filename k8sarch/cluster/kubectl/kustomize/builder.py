"""Collects the objects of a kustomization and of those that it includes, and changes them step by step.

Source: kustomize `api/internal/target/kusttarget.go`, `kusttarget_configplugin.go`,
`api/internal/builtins/SortOrderTransformer.go`.
"""

from ...api.document import Document
from ...kernel.cost import charge
from ...kernel.files import Files, is_within
from . import transformers
from .generators import add_hashes, generate
from .kustomization import (
    Folder,
    KustomizeError,
    deprecation_warnings,
    missing_file_message,
    unsupported_feature_error,
)
from .objects import Object, parse_objects
from .patches import apply_patch
from .references import update_references

DEPTH_MAX = 20  # kustomizations that include each other
FIRST = (
    *("Namespace", "ResourceQuota", "StorageClass", "CustomResourceDefinition", "ServiceAccount", "Role"),
    *("ClusterRole", "RoleBinding", "ClusterRoleBinding", "ConfigMap", "Secret", "Endpoints", "Service"),
    *(
        "LimitRange",
        "PriorityClass",
        "PersistentVolume",
        "PersistentVolumeClaim",
        "Deployment",
        "StatefulSet",
    ),
    *("CronJob", "PodDisruptionBudget"),
)
LAST = ("MutatingWebhookConfiguration", "ValidatingWebhookConfiguration")
RANKS = {kind: place - len(FIRST) for place, kind in enumerate((*FIRST, "", *LAST))}


def build(
    files: Files, here: str, name: str, notices: list[str], is_restricted: bool = True
) -> list[Document]:
    """Return the objects of the kustomization in the folder `name`, as seen from the folder `here`. Warnings
    are added to `notices`. Raises KustomizeError, TooExpensive."""
    check_local(name)
    folder = Folder(files, Folder(files, here, is_restricted).path(name), is_restricted)
    if files.is_file(folder.root):
        raise KustomizeError(f"must build at directory: '{name}': file is not directory")
    if not files.is_directory(folder.root):
        problem = f"evalsymlink failure on '{name}' : lstat {folder.root}: no such file or directory"
        raise KustomizeError(f"must build at directory: not a valid directory: {problem}")
    objects: list[Object] = []
    fields = Builder(notices).accumulate(objects, folder, ())
    add_hashes(objects)
    update_references(objects)
    if fields.get("sortOptions", {}).get("order") != "fifo":
        objects.sort(key=rank)
    return [each.document for each in objects]


def check_local(name: str) -> None:
    if "://" in name or name.startswith(("github.com/", "git@")):
        raise unsupported_feature_error(f"the internet, which Kustomize needs to read {name}")


def rank(target: Object) -> tuple[int, str, str]:
    """Objects that others need come first."""
    kind = f"{target.group or '~G'}_{target.version or '~V'}_{target.kind}"
    return (
        RANKS.get(target.kind, 0),
        kind,
        f"{target.document['metadata'].get('namespace') or '~X'}|{target.name}",
    )


class Builder:
    """One run of Kustomize."""

    def __init__(self, notices: list[str]) -> None:
        self.notices = notices

    def accumulate(
        self, objects: list[Object], folder: Folder, outer: tuple[str, ...], kind: str = ""
    ) -> Document:
        """Add the objects of a kustomization, and change all objects as it says. Returns its fields.

        `outer`: the folders that include it. `kind`: what it must be, if that matters.
        """
        fields = folder.kustomization()
        if kind not in ("", fields["kind"]):
            raise KustomizeError(
                f"expected kind '{kind}' for path '{folder.root}' but got '{fields['kind']}'"
            )
        self.notices += [text for text in deprecation_warnings(fields) if text not in self.notices]
        for name in (*fields.get("resources", ()), *fields.get("bases", ())):
            try:
                objects += self.resources(folder, name, outer)
                check_unique(objects)
            except KustomizeError as error:
                raise KustomizeError(f"accumulating resources from '{name}': {error}") from error
        generate(objects, fields, folder)
        for name in fields.get("components", ()):
            self.accumulate(objects, included(folder, name, outer), (*outer, folder.root), "Component")
        transform(objects, fields, folder)
        check_unique(objects)
        return fields

    def resources(self, folder: Folder, name: str, outer: tuple[str, ...]) -> list[Object]:
        """Return the objects of a file, or of the kustomization in a folder."""
        check_local(name)
        if not folder.files.is_directory(folder.path(name)):
            return parse_objects(folder.read(name), name)
        found: list[Object] = []
        self.accumulate(found, included(folder, name, outer), (*outer, folder.root), "Kustomization")
        return found


def included(folder: Folder, name: str, outer: tuple[str, ...]) -> Folder:
    """Return the folder of a base or a component. Raises KustomizeError."""
    root = folder.path(name)
    if not folder.files.is_directory(root):
        raise KustomizeError(missing_file_message(root))
    for visited in (*outer, folder.root):
        if is_within(visited, root):
            raise KustomizeError(f"cycle detected: candidate root '{root}' contains visited root '{visited}'")
    if len(outer) >= DEPTH_MAX:
        raise KustomizeError(f"at most {DEPTH_MAX} kustomizations can include each other here")
    return folder._replace(root=root)


def check_unique(objects: list[Object]) -> None:
    charge(4 * len(objects))
    seen: dict[tuple[str, ...], Object] = {}
    for each in objects:
        if (
            seen.setdefault((each.group, each.version, each.kind, each.namespace, each.name), each)
            is not each
        ):
            raise KustomizeError(f"may not add resource with an already registered id: {each.identity}")


def transform(objects: list[Object], fields: Document, folder: Folder) -> None:
    """Apply the fields of a kustomization, in the order of Kustomize."""
    for text in fields.get("patchesStrategicMerge", ()):
        apply_patch(objects, {"patch" if "\n" in text or "{" in text else "path": text}, folder)
    for entry in fields.get("patches", ()):
        apply_patch(objects, entry, folder)
    labels = [*fields.get("labels", ()), {"pairs": fields.get("commonLabels", {}), "includeSelectors": True}]
    prefix, suffix = fields.get("namePrefix", ""), fields.get("nameSuffix", "")
    for each in objects:
        charge(10 + 5 * len(labels))
        if fields.get("namespace"):
            transformers.set_namespace(each, fields["namespace"])
        if prefix or suffix:
            transformers.add_affixes(each, prefix, suffix)
        for entry in labels:
            transformers.add_labels(each, entry)
        transformers.add_annotations(each, fields.get("commonAnnotations", {}))
    for entry in fields.get("patchesJson6902", ()):
        apply_patch(objects, entry, folder)
    for entry in fields.get("replicas", ()):
        charge(len(objects))
        transformers.set_replicas(objects, entry)
    for entry in fields.get("images", ()):
        for each in objects:
            transformers.set_image(each, entry)
