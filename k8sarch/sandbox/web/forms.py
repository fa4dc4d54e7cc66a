"""The forms on the pages of the sandboxes."""

from pathlib import PurePath
from typing import Any

from django import forms
from django.http import QueryDict
from django.utils.translation import gettext_lazy as _

from k8sarch import paths, whatif
from k8sarch.cluster import LATEST_PATCHES, ClusterSpec, Tape, TapeError
from k8sarch.sandbox.limits import TAPE_FILE_BYTES_MAX
from k8sarch.sandbox.storage.tape_files import make_size_error, parse_tape_file

BARE = "machines"
SEED_MAX = 2**31 - 1
DEFAULT_NAME = _("My cluster")
DEFAULT_SPEC = ClusterSpec(seed=7)  # of the home page, and of a sandbox that is opened without the form


class NewSandboxForm(forms.Form):
    """A new sandbox: its machines, and whether the shop runs on it."""

    name = forms.CharField(label=_("Name"), max_length=80, initial=DEFAULT_NAME)
    control_planes = forms.TypedChoiceField(
        label=_("Control-plane machines"), coerce=int, initial=3, choices=[(1, "1"), (3, "3"), (5, "5")]
    )
    workers = forms.IntegerField(label=_("Workers"), min_value=1, max_value=8, initial=4)
    zones = forms.IntegerField(label=_("Zones"), min_value=1, max_value=3, initial=2)
    seed = forms.IntegerField(
        label=_("Seed"),
        min_value=0,
        max_value=SEED_MAX,
        initial=1,
        help_text=_(
            "This number decides the random choices. The same seed and commands give the same history."
        ),
    )
    version = forms.ChoiceField(
        label=_("Kubernetes"),
        required=False,
        choices=[*((each, each) for each in reversed(LATEST_PATCHES)), (BARE, _("Not installed"))],
        help_text=_(
            "To practise kubeadm, upgrade an older version, or install Kubernetes on empty machines. "
            "The API is always that of the newest version."
        ),
    )
    shop = forms.BooleanField(label=_("Run the shop under constant load"), required=False, initial=True)

    def spec(self) -> ClusterSpec:
        """Return the spec from the form."""
        data = self.cleaned_data
        return ClusterSpec(
            control_planes=data["control_planes"],
            workers=data["workers"],
            zones=data["zones"],
            seed=data["seed"],
            app="shop" if data["shop"] and data["version"] != BARE else "none",
            start=BARE if data["version"] == BARE else "cluster",
            version=data["version"] if data["version"] in LATEST_PATCHES else LATEST_PATCHES[-1],
        )


class TapeFileForm(forms.Form):
    """An uploaded tape. `cleaned_data["file"]` is the Tape."""

    file = forms.FileField(label=_("Tape file"), allow_empty_file=True, max_length=200)
    title = forms.CharField(label=_("Title"), max_length=80, initial=_("My tape"))

    def clean_file(self) -> Tape:
        """Read the tape and check its limits."""
        upload = self.cleaned_data["file"]
        try:
            if upload.size > TAPE_FILE_BYTES_MAX:
                raise make_size_error(upload.size)
            return parse_tape_file(upload.read())
        except TapeError as error:
            raise forms.ValidationError(str(error)) from error


class ApplicationForm(forms.Form):
    """An application to import. `cleaned_data` has its files as "input", and its "size".

    The page sends pasted text as a file, because a field may not be that long.
    """

    text = forms.CharField(
        label=_("Or paste YAML"),
        required=False,
        strip=False,
        # A browser would send it to a spelling service, and save it with the tab.
        widget=forms.Textarea({"rows": 4, "wrap": "off", "spellcheck": "false", "autocomplete": "off"}),
    )
    example = forms.ChoiceField(required=False, choices=[(name, name) for name in ("shop", "export")])
    nodes = forms.IntegerField(label=_("Nodes"), min_value=1, max_value=whatif.SANDBOX_LIMITS.nodes)
    zones = forms.IntegerField(label=_("Zones"), min_value=1, max_value=3)
    cpu = forms.IntegerField(label=_("CPUs per node"), min_value=1, max_value=512)
    memory = forms.IntegerField(label=_("GiB per node"), min_value=1, max_value=4096)

    def __init__(self, data: QueryDict | None = None, files: Any = None) -> None:
        super().__init__(data, files, initial=whatif.Size()._asdict())
        self.namespaces = data.getlist("namespace") if data else []
        for name in whatif.Size._fields:
            self.fields[name].required = False

    def list_size_fields(self) -> list[forms.BoundField]:
        return [self[name] for name in whatif.Size._fields]

    def suggest_name(self) -> str:
        """Return a name for the sandbox: that of the first file, so that two imports can be told apart."""
        name, _content = self.cleaned_data["input"][0]
        return str(_("My application")) if name == "pasted" else PurePath(name).stem[:80]

    def describe_errors(self) -> str:
        sentences = [f"{field.label}: {error}" for field in self for error in field.errors]
        return " ".join([*sentences, *map(str, self.non_field_errors())])

    def clean(self) -> dict[str, Any]:
        data = self.cleaned_data
        files = [(upload.name, upload.read()) for upload in self.files.getlist("files")]
        if data.get("text", "").strip():
            files.append(("pasted", data["text"].encode()))
        if data.get("example"):
            path = paths.EXAMPLES / f"{data['example']}.yaml"
            files = [(path.name, path.read_bytes())]
        if not files:
            raise forms.ValidationError(_("Choose a file, or paste some YAML."))
        size = whatif.Size(**{name: data[name] for name in whatif.Size._fields if data.get(name)})
        return data | {"input": files, "size": size}


class KeepApplicationForm(forms.Form):
    """Turns the preview with this `token` into a sandbox. It `replaces` one that the owner gives up."""

    token = forms.CharField(widget=forms.HiddenInput)
    name = forms.CharField(label=_("Name of the sandbox"), max_length=80)
    replaces = forms.UUIDField(required=False)
