"""The base class of all kinds. A Resource is a typed view of a document, and a Field is one value in it.

The document keeps every field that its author sent. A view is one small object and copies nothing.
"""

from collections.abc import Callable, Iterator
from typing import Any, ClassVar, NamedTuple

from ..kernel.clock import Instant
from .conditions import condition_status, find_condition
from .document import Document, Path, key_of, keys_of, replaced
from .errors import Problem
from .selectors import format_selector, selector_of
from .times import human_duration, instant_of


class Field:
    """A value in a document. With `phase = Field("status.phase", str)`, `pod.phase` returns the value, or
    `default` if it is missing.

    `Pod.phase.of(document)` reads it without a view. `Pod.phase.replaced(document, "Failed")` returns a
    changed copy.
    """

    __slots__ = ("path", "keys", "kind", "default")

    def __init__(self, path: Path, kind: type = object, default: Any = None) -> None:
        self.path = path
        self.keys = keys_of(path)
        self.kind = kind
        self.default = default

    def __get__(self, resource: "Resource | None", owner: type | None = None) -> Any:
        if resource is None:
            return self
        value: Any = resource.document  # `of`, inlined: every decision reads dozens of fields
        for key in self.keys:
            value = value.get(key)
            if value is None:
                return self.default
        return value

    def of(self, document: Document) -> Any:
        """The value in `document`, or the default."""
        value: Any = document
        for key in self.keys:
            value = value.get(key)
            if value is None:
                return self.default
        return value

    def replaced(self, document: Document, value: Any) -> Document:
        """A copy of `document` with this field set to `value`."""
        return replaced(document, self.keys, value)


class Column(NamedTuple):
    """A column of `kubectl get`. `cell` takes a view and the current instant. `wide` columns appear only with
    `-o wide`."""

    name: str
    cell: Callable[[Any, Instant], str | int]
    wide: bool = False
    type: str = "string"


ALL_VERBS = ("create", "delete", "deletecollection", "get", "list", "patch", "update", "watch")


class Resource:
    """The fields and rules that all kinds have in common. Subclasses override the defaults and the
    validation."""

    __slots__ = ("document",)

    api_version: ClassVar[str]
    kind: ClassVar[str]
    plural: ClassVar[str]
    singular: ClassVar[str]
    short: ClassVar[tuple[str, ...]] = ()
    namespaced: ClassVar[bool] = True
    subresources: ClassVar[tuple[str, ...]] = ()  # "status", "scale", …
    verbs: ClassVar[tuple[str, ...]] = ALL_VERBS
    counts_generation: ClassVar[bool] = False  # whether a changed spec increments metadata.generation
    counts_annotations: ClassVar[bool] = False  # whether changed annotations do so, too
    counts_labels: ClassVar[bool] = False  # whether changed labels do so, too
    name_rule: ClassVar[str] = "subdomain"  # subdomain, label, label-1035 or path
    stored_as: ClassVar[str] = ""  # the folder in etcd, if it is not the plural
    selectable: ClassVar[tuple[str, ...]] = ()  # field selectors besides metadata.name and metadata.namespace
    columns: ClassVar[tuple[Column, ...]] = ()
    categories: ClassVar[tuple[str, ...] | None] = None  # as discovery reports them; None reports nothing
    # Whether many objects have the same spec object. Then the API server checks it only once.
    shares_specs: ClassVar[bool] = False
    # The paths of the desired and the current replicas, for the subresource scale.
    scale_paths: ClassVar[tuple[str, str]] = ("spec.replicas", "status.replicas")
    # Whether a PUT must contain the resourceVersion.
    needs_version: ClassVar[bool] = False
    # Whether stored objects can have another version than this one.
    converts: ClassVar[bool] = False
    # Whether a delete without a propagation policy orphans the dependents.
    orphans_by_default: ClassVar[bool] = False
    # Whether any component acts on the kind. If not, creating an object returns a warning.
    has_effect: ClassVar[bool] = True
    # Whether the API server assigns a cluster IP and node ports.
    needs_addresses: ClassVar[bool] = False
    # The most values that an object may have, without its managedFields. Controllers read all of them.
    values_max: ClassVar[int] = 8_000
    # Warnings that come with every answer.
    deprecations: ClassVar[tuple[str, ...]] = ()
    # Whether a delete only marks the object, so that the objects that it holds are deleted first.
    deletes_contents: ClassVar[bool] = False
    # Whether a delete that removes the object returns it instead of a Status.
    returns_deleted: ClassVar[bool] = False

    name = Field("metadata.name", str, default="")
    namespace = Field("metadata.namespace", str)
    uid = Field("metadata.uid", str, default="")
    resource_version = Field("metadata.resourceVersion", str, default="")
    generation = Field("metadata.generation", int, default=0)
    labels = Field("metadata.labels", dict, default={})
    annotations = Field("metadata.annotations", dict, default={})
    owner_references = Field("metadata.ownerReferences", list, default=())
    finalizers = Field("metadata.finalizers", list, default=())
    creation_timestamp = Field("metadata.creationTimestamp", str)
    deletion_timestamp = Field("metadata.deletionTimestamp", str)
    conditions = Field("status.conditions", list, default=())

    def __init__(self, document: Document) -> None:
        self.document = document

    def __repr__(self) -> str:
        return f"<{self.kind} {self.key}>"

    @property
    def key(self) -> str:
        """The key of the object: "shop/web-1", or "worker-1" for a kind without namespaces."""
        return key_of(self.document)

    @property
    def is_being_deleted(self) -> bool:
        """Whether it has a deletion timestamp."""
        return self.deletion_timestamp is not None

    @property
    def created(self) -> Instant:
        return instant_of(self.creation_timestamp) or 0

    @property
    def controller(self) -> Document | None:
        """The owner reference of its managing controller, or None."""
        for reference in self.owner_references:
            if reference.get("controller"):
                return reference
        return None

    def condition(self, type: str) -> Document | None:
        """The condition of that type, or None."""
        return find_condition(self.document, type)

    def is_true(self, type: str) -> bool:
        """Whether the condition of that type has the status True."""
        return condition_status(self.document, type) == "True"

    @classmethod
    def with_times(cls, document: Document, current: Document | None, now: str) -> Document:
        """The object with the timestamps that the API server sets. `current` is None for a new one."""
        return document

    @classmethod
    def group(cls) -> str:
        """The API group, for example "apps"; empty for the core group."""
        return cls.api_version.rpartition("/")[0]

    @classmethod
    def qualified(cls) -> str:
        """The resource name in error messages: "deployments.apps", "pods"."""
        group = cls.group()
        return f"{cls.plural}.{group}" if group else cls.plural

    @classmethod
    def qualified_kind(cls) -> str:
        """The kind in the message of Invalid: "Deployment.apps", "Pod"."""
        group = cls.group()
        return f"{cls.kind}.{group}" if group else cls.kind

    # Rules that the API server applies. Kinds override what they need.

    @classmethod
    def served(cls, document: Document) -> Document:
        """Convert a stored object to this version."""
        return document

    @classmethod
    def stored(cls, document: Document) -> Document:
        """Convert an object of this version to the stored version."""
        return document

    @classmethod
    def defaulted(cls, document: Document) -> Document:
        """The document with all default values. Called for every object that the API server receives."""
        return document

    @classmethod
    def check_decoded(cls, document: Document) -> None:
        """Raise BadRequest when upstream could not decode the document, although its schema allows it."""

    @classmethod
    def prepare_for_create(cls, document: Document) -> Document:
        """The new object without the fields that a create request cannot set."""
        return {**document, "status": {}} if "status" in cls.subresources else document

    @classmethod
    def prepare_for_update(cls, document: Document, current: Document) -> Document:
        """The updated object with the fields of `current` that an update cannot change."""
        return document

    @classmethod
    def prepare_for_delete(cls, document: Document) -> Document:
        """The object as it is stored while its deletion is in progress."""
        return document

    @classmethod
    def is_renewal(cls, body: Any, current: Document) -> bool:
        """Whether an update only renews the object, so that it needs no other checks."""
        return False

    @classmethod
    def has_own_finalizers(cls, document: Document) -> bool:
        """Whether finalizers outside the metadata keep a deleted object."""
        return False

    @classmethod
    def is_collected(cls, document: Document) -> bool:
        """Whether the garbage collector sees the object, and so can remove its own finalizers from it."""
        return True

    @classmethod
    def claims(cls, document: Document) -> tuple[str, ...]:
        """The keys in etcd of everything that only this object may have, such as an IP address."""
        return ()

    @classmethod
    def selector_text(cls, document: Document) -> str:
        """The pod selector of a workload, as text for its Scale."""
        return format_selector(selector_of(document))

    def grace_period(self, asked: int | None) -> int:
        """The seconds between the deletion and the removal. `asked` is the value in the request."""
        return 0

    def problems(self) -> Iterator[Problem]:
        """Validate the object, beyond its schema and metadata."""
        return iter(())

    def problems_of_creation(self) -> Iterator[Problem]:
        """Validate a new object."""
        return self.problems()

    def problems_of_update(self, old: Any) -> Iterator[Problem]:
        """Validate the change from `old` to this object: some fields may not change."""
        return iter(())

    def problems_of_metadata(self, old: Any) -> Iterator[Problem]:
        """Validate the labels and annotations that have a meaning for this kind. `old` is None for a new
        object."""
        return iter(())

    def warnings(self) -> Iterator[str]:
        """Describe what is valid, but deprecated or probably a mistake."""
        return iter(())

    def problems_of_resize(self, old: Any) -> Iterator[Problem]:
        """Validate a change of `old` through the subresource `resize`."""
        return iter(())


def age(resource: Resource, now: Instant) -> str:
    """The cell of the column Age."""
    return human_duration(now - resource.created) if resource.creation_timestamp else "<unknown>"


def name_cell(resource: Resource, now: Instant) -> str:
    """The cell of the column Name."""
    return resource.name


NAME = Column("Name", name_cell)
AGE = Column("Age", age)


def owner_reference(owner: Resource, controller: bool = True) -> Document:
    """The entry in `metadata.ownerReferences` that refers to `owner`."""
    return {
        "apiVersion": owner.api_version,
        "kind": owner.kind,
        "name": owner.name,
        "uid": owner.uid,
        "controller": controller,
        "blockOwnerDeletion": controller,
    }


def human_age(timestamp: str | None, now: Instant) -> str:
    """The time since a timestamp, as kubectl prints it."""
    instant = instant_of(timestamp or None)
    return "<unknown>" if instant is None else human_duration(now - instant)


def first_few(texts: list[str], missing: str = "<none>", most: int = 3, separator: str = ",") -> str:
    """The first texts of a list, and how many more there are: "a,b,c + 2 more..."."""
    more = f" + {len(texts) - most} more..." if len(texts) > most else ""
    return (separator.join(texts[:most]) or missing) + more


def containers_cell(resource: Resource, now: Instant) -> str:
    """The names of the containers of a pod template."""
    return ",".join(container["name"] for container in template_containers(resource))


def images_cell(resource: Resource, now: Instant) -> str:
    """The images of the containers of a pod template."""
    return ",".join(container.get("image", "") for container in template_containers(resource))


def template_containers(resource: Resource) -> list[Document]:
    """The containers of the pod template."""
    return resource.document["spec"].get("template", {}).get("spec", {}).get("containers") or []
