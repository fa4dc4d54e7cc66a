"""The commands of the real kubectl and their flags, whether this terminal implements them or not.

So a flag that only this terminal lacks can be told from a mistake. A verb lists the ones that it implements.
Source: `kubectl COMMAND --help`.
"""

from functools import cache
from typing import NamedTuple

# "o/output=" has the letter o and takes a value. A flag without "=" is a switch.
GLOBAL = (
    "as= as-group= as-uid= as-user-extra= cache-dir= certificate-authority= client-certificate= client-key= "
    "cluster= context= disable-compression h/help insecure-skip-tls-verify kubeconfig= kuberc= "
    "log-flush-frequency= match-server-version n/namespace= password= profile= profile-output= "
    "request-timeout= s/server= tls-server-name= token= user= username= v/v= vmodule= warnings-as-errors"
)
FILES = "f/filename= k/kustomize= R/recursive"
PRINT = "o/output= template= allow-missing-template-keys show-managed-fields"
WRITE = f"{PRINT} dry-run= field-manager="
NEW = f"{WRITE} save-config validate="
DELETE = "cascade= force grace-period= timeout= wait"
SET = f"{FILES} {WRITE} all local"
LABEL = f"{SET} A/all-namespaces field-selector= list overwrite record resource-version= l/selector="
ROLLOUT = f"{FILES} {PRINT} l/selector="
ROLE = f"{NEW} resource= resource-name= verb="
BINDING = f"{NEW} clusterrole= group= serviceaccount="
DATA = f"{NEW} append-hash from-env-file= from-file= from-literal="
STREAMS = "c/container= pod-running-timeout= q/quiet i/stdin t/tty"
COMMANDS = {
    "": "",
    "annotate": LABEL,
    "api-resources": "api-group= cached categories= namespaced no-headers o/output= sort-by= verbs=",
    "api-versions": "",
    "apply": f"{FILES} {WRITE} {DELETE} all force-conflicts openapi-patch overwrite prune prune-allowlist= "
    "record l/selector= server-side subresource= validate=",
    "apply edit-last-applied": f"{FILES} {PRINT} field-manager= validate= windows-line-endings",
    "apply set-last-applied": f"{PRINT} create-annotation dry-run= f/filename=",
    "apply view-last-applied": f"{FILES} all o/output= l/selector=",
    "attach": STREAMS,
    "auth": "",
    "auth can-i": "A/all-namespaces list no-headers q/quiet subresource=",
    "auth reconcile": f"{FILES} {PRINT} dry-run= remove-extra-permissions remove-extra-subjects",
    "auth whoami": PRINT,
    "autoscale": f"{FILES} {WRITE} cpu= cpu-percent= max= memory= min= name= record save-config",
    "certificate": "",
    "certificate approve": f"{FILES} {PRINT} force",
    "certificate deny": f"{FILES} {PRINT} force",
    "cluster-info": "",
    "cluster-info dump": f"{PRINT} A/all-namespaces namespaces= output-directory= pod-running-timeout=",
    "completion": "",
    "config": "",
    "config current-context": "",
    "config delete-cluster": "",
    "config delete-context": "",
    "config delete-user": "",
    "config get-clusters": "",
    "config get-contexts": "no-headers o/output=",
    "config get-users": "",
    "config rename-context": "",
    "config set": "set-raw-bytes",
    "config set-cluster": "embed-certs proxy-url=",
    "config set-context": "current",
    "config set-credentials": "auth-provider= auth-provider-arg= embed-certs exec-api-version= exec-arg= "
    "exec-command= exec-env= exec-interactive-mode= exec-provide-cluster-info",
    "config unset": "",
    "config use-context": "",
    "config view": f"{PRINT} flatten merge minify raw",
    "cordon": "dry-run= l/selector=",
    "cp": "c/container= no-preserve retries=",
    "create": f"{FILES} {NEW} edit raw= record l/selector= windows-line-endings",
    "create clusterrole": f"{ROLE} aggregation-rule= non-resource-url=",
    "create clusterrolebinding": BINDING,
    "create configmap": DATA,
    "create cronjob": f"{NEW} image= restart= schedule=",
    "create deployment": f"{NEW} image= port= r/replicas=",
    "create ingress": f"{NEW} annotation= class= default-backend= rule=",
    "create job": f"{NEW} from= image=",
    "create namespace": NEW,
    "create poddisruptionbudget": f"{NEW} max-unavailable= min-available= selector=",
    "create priorityclass": f"{NEW} description= global-default preemption-policy= value=",
    "create quota": f"{NEW} hard= scopes=",
    "create role": ROLE,
    "create rolebinding": f"{BINDING} role=",
    "create secret": "",
    "create secret docker-registry": f"{NEW} append-hash docker-email= docker-password= docker-server= "
    "docker-username= from-file=",
    "create secret generic": f"{DATA} type=",
    "create secret tls": f"{NEW} append-hash cert= key=",
    "create service": "",
    "create service clusterip": f"{NEW} clusterip= tcp=",
    "create service externalname": f"{NEW} external-name= tcp=",
    "create service loadbalancer": f"{NEW} tcp=",
    "create service nodeport": f"{NEW} node-port= tcp=",
    "create serviceaccount": NEW,
    "create token": f"{PRINT} audience= bound-object-kind= bound-object-name= bound-object-uid= duration=",
    "debug": "arguments-only attach c/container= copy-to= custom= env= f/filename= image= image-pull-policy= "
    "keep-annotations keep-init-containers keep-labels keep-liveness keep-readiness keep-startup q/quiet "
    "replace same-node set-image= share-processes i/stdin target= t/tty",
    "delete": f"{FILES} {DELETE} all A/all-namespaces dry-run= field-selector= ignore-not-found "
    "i/interactive now o/output= raw= l/selector=",
    "describe": f"{FILES} A/all-namespaces chunk-size= l/selector= show-events",
    "diff": f"{FILES} concurrency= field-manager= force-conflicts prune prune-allowlist= l/selector= "
    "server-side show-managed-fields",
    "drain": "chunk-size= delete-emptydir-data disable-eviction dry-run= force grace-period= "
    "ignore-daemonsets pod-selector= l/selector= skip-wait-for-delete-timeout= timeout=",
    "edit": f"{FILES} {PRINT} field-manager= output-patch record save-config subresource= validate= "
    "windows-line-endings",
    "events": f"{PRINT} A/all-namespaces chunk-size= for= no-headers types= w/watch",
    "exec": f"{STREAMS} f/filename=",
    "explain": "api-version= o/output= recursive",
    "expose": f"{FILES} {WRITE} cluster-ip= external-ip= l/labels= load-balancer-ip= name= override-type= "
    "overrides= port= protocol= record save-config selector= session-affinity= target-port= type=",
    "get": f"{FILES} {PRINT} A/all-namespaces chunk-size= field-selector= ignore-not-found L/label-columns= "
    "no-headers output-watch-events raw= l/selector= server-print show-kind show-labels sort-by= "
    "subresource= w/watch watch-only",
    "kustomize": "as-current-user enable-alpha-plugins enable-helm e/env= helm-api-versions= helm-command= "
    "helm-debug helm-kube-version= load-restrictor= mount= network network-name= o/output=",
    "label": LABEL,
    "logs": "all-containers all-pods c/container= f/follow ignore-errors insecure-skip-tls-verify-backend "
    "limit-bytes= max-log-requests= pod-running-timeout= prefix p/previous l/selector= since= since-time= "
    "tail= timestamps",
    "options": "",
    "patch": f"{FILES} {WRITE} local p/patch= patch-file= record subresource= type=",
    "plugin": "",
    "port-forward": "address= pod-running-timeout=",
    "proxy": "accept-hosts= accept-paths= address= api-prefix= append-server-path disable-filter keepalive= "
    "p/port= reject-methods= reject-paths= u/unix-socket= w/www= P/www-prefix=",
    "replace": f"{FILES} {NEW} {DELETE} raw= record subresource=",
    "rollout": "",
    "rollout history": f"{ROLLOUT} revision=",
    "rollout pause": f"{ROLLOUT} field-manager=",
    "rollout restart": f"{ROLLOUT} field-manager=",
    "rollout resume": f"{ROLLOUT} field-manager=",
    "rollout status": f"{FILES} revision= l/selector= timeout= w/watch",
    "rollout undo": f"{ROLLOUT} dry-run= to-revision=",
    "run": f"{FILES} {WRITE} {DELETE} annotations= attach command env= expose image= image-pull-policy= "
    "l/labels= leave-stdin-open override-type= overrides= pod-running-timeout= port= privileged q/quiet "
    "record restart= rm save-config i/stdin t/tty",
    "scale": f"{FILES} {PRINT} all current-replicas= dry-run= record replicas= resource-version= l/selector= "
    "timeout=",
    "set": "",
    "set env": f"{SET} c/containers= e/env= from= keys= list overwrite prefix= resolve l/selector=",
    "set image": f"{SET} record l/selector=",
    "set resources": f"{SET} c/containers= limits= record requests= l/selector=",
    "set selector": f"{SET} record resource-version=",
    "set serviceaccount": f"{SET} record",
    "set subject": f"{SET} group= l/selector= serviceaccount=",
    "taint": f"{WRITE} all overwrite l/selector= validate=",
    "top": "",
    "top node": "no-headers l/selector= show-capacity show-swap sort-by= use-protocol-buffers",
    "top pod": "A/all-namespaces containers field-selector= no-headers l/selector= show-swap sort-by= sum "
    "use-protocol-buffers",
    "uncordon": "dry-run= l/selector=",
    "version": "client o/output=",
    "wait": f"{FILES} {PRINT} all A/all-namespaces field-selector= for= local l/selector= timeout=",
}
ALIASES = {
    "config use": "use-context",
    "create cj": "cronjob",
    "create cm": "configmap",
    "create deploy": "deployment",
    "create ing": "ingress",
    "create ns": "namespace",
    "create pc": "priorityclass",
    "create pdb": "poddisruptionbudget",
    "create resourcequota": "quota",
    "create sa": "serviceaccount",
    "create svc": "service",
    "set sa": "serviceaccount",
    **dict.fromkeys(("top no", "top nodes"), "node"),
    **dict.fromkeys(("top po", "top pods"), "pod"),
}
OPTIONAL_VALUES = {"cascade": "background", "dry-run": "client", "validate": "strict"}
# These only tune how the real kubectl works, so every verb accepts them.
WITHOUT_EFFECT = (
    *("cache-dir", "cached", "chunk-size", "concurrency", "disable-compression", "kuberc"),
    *("log-flush-frequency", "match-server-version", "openapi-patch", "use-protocol-buffers"),
)


class Flag(NamedTuple):
    """A flag of a command."""

    name: str
    is_switch: bool

    @property
    def implied(self) -> str | None:
        """Its value if the line gives none; None if the next word is its value."""
        return "true" if self.is_switch else OPTIONAL_VALUES.get(self.name)


@cache
def flags_of(command: str) -> dict[str, Flag]:
    """Return the flags of a command such as "create job", by how they are written: "--output" and "-o"."""
    found = {}
    for entry in f"{GLOBAL} {COMMANDS[command]}".split():
        letter, _, name = entry.removesuffix("=").rpartition("/")
        found[f"--{name}"] = Flag(name, not entry.endswith("="))
        if letter:
            found[f"-{letter}"] = found[f"--{name}"]
    return found


def subcommand(command: str, word: str) -> str | None:
    """Return the command that a further word makes of `command`, or None if it has no such subcommand."""
    found = f"{command} {ALIASES.get(f'{command} {word}', word)}".lstrip()
    return found if found in COMMANDS and word and " " not in word else None


def subcommands(command: str) -> list[str]:
    """Return the words that can follow a command as its subcommands."""
    return [each.rpartition(" ")[2] for each in COMMANDS if each and each.rpartition(" ")[0] == command]
