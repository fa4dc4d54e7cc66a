"""The forms on the pages of the sandboxes."""

from django import forms
from django.utils.translation import gettext_lazy as _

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
