"""The kubectl verbs by name."""

from ..verb import Verb
from .annotate import Annotate
from .apply import Apply
from .attach import Attach
from .auth import Auth
from .autoscale import Autoscale
from .certificate import Certificate
from .cluster_info import ApiResources, ApiVersions, ClusterInfo, Version
from .config import Config
from .cordon import Cordon
from .cp import Cp
from .create import Create
from .debug import Debug
from .delete import Delete
from .describe import Describe
from .diff import Diff
from .drain import Drain
from .events import Events
from .exec import Exec
from .explain import Explain
from .expose import Expose
from .get import Get
from .kustomize import Kustomize
from .label import Label
from .logs import Logs
from .patch import Patch
from .port_forward import PortForward
from .proxy import Proxy
from .replace import Replace
from .rollout import Rollout
from .run import Run
from .scale import Scale
from .set import Set
from .taint import Taint
from .top import Top
from .uncordon import Uncordon
from .wait import Wait

VERBS: dict[str, type[Verb]] = {
    "get": Get,
    "describe": Describe,
    "logs": Logs,
    "exec": Exec,
    "attach": Attach,
    "cp": Cp,
    "port-forward": PortForward,
    "proxy": Proxy,
    "top": Top,
    "events": Events,
    "wait": Wait,
    "create": Create,
    "run": Run,
    "expose": Expose,
    "apply": Apply,
    "diff": Diff,
    "kustomize": Kustomize,
    "replace": Replace,
    "delete": Delete,
    "scale": Scale,
    "set": Set,
    "rollout": Rollout,
    "patch": Patch,
    "label": Label,
    "annotate": Annotate,
    "taint": Taint,
    "cordon": Cordon,
    "uncordon": Uncordon,
    "drain": Drain,
    "autoscale": Autoscale,
    "debug": Debug,
    "auth": Auth,
    "certificate": Certificate,
    "cluster-info": ClusterInfo,
    "version": Version,
    "config": Config,
    "explain": Explain,
    "api-resources": ApiResources,
    "api-versions": ApiVersions,
}
