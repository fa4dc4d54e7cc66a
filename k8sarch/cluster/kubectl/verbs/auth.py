"""`kubectl auth`: asks who the user is, and what may be done.

Source: `k8s.io/kubectl/pkg/cmd/auth/cani.go`, `whoami.go`.
Simplified: `kubectl auth reconcile` is missing, and tells you so. `kubectl apply` also creates roles.
"""

from ...api.document import Document, get
from ...client.client import Reply
from ..descriptions.access import RULE_TITLES, rule_rows
from ..output import OUTPUT_FLAGS
from ..parser import UsageError, resolve_kind, unsupported_error
from ..printers import aligned
from ..verb import FILE_FLAGS, REQUEST_TIMEOUT, Verb

VERBS = "* get list watch create update patch delete deletecollection use bind impersonate"
ARGUMENTS_ERROR = "error: you must specify two arguments: verb resource or verb resource/resourceName.\n"
HINT = "See 'kubectl auth can-i -h' for help and examples."


class Auth(Verb):
    """Asks for permissions."""

    usage = (
        "kubectl auth can-i VERB TYPE[/NAME] [--as=USER]\n"
        "kubectl auth can-i --list [--as=USER]\n"
        "kubectl auth whoami"
    )
    flags = ("all-namespaces", "subresource", "quiet", "list", "no-headers", *OUTPUT_FLAGS, *FILE_FLAGS)

    def check(self) -> None:
        self.asked: Document
        self.review = "SelfSubjectAccessReview"
        match self.arguments.words:
            case ["can-i"] if self.arguments.has("list"):
                self.review = "SelfSubjectRulesReview"
                self.asked = {"namespace": self.namespace}
            case ["can-i", verb, resource]:
                self.asked = self.attributes(verb, resource)
            case ["can-i", *_]:
                raise UsageError(ARGUMENTS_ERROR + HINT)
            case ["whoami"]:
                self.asked = {}
            case ["reconcile", *_]:
                raise unsupported_error("kubectl auth reconcile")
            case _:
                raise UsageError("error: say what to ask: kubectl auth can-i, or kubectl auth whoami")

    def attributes(self, verb: str, text: str) -> Document:
        """What a question is about."""
        if text.startswith("/"):
            return {"nonResourceAttributes": {"verb": verb, "path": text}}
        if verb not in VERBS.split():
            self.warn(f"verb '{verb}' is not a known verb\n")
        word, _, name = text.partition("/")
        resource: Document = {"verb": verb, "resource": word, "name": name}
        if word != "*":
            try:
                kind = resolve_kind(word)
            except UsageError:
                self.warn(f"the server doesn't have a resource type '{word}'\n")
            else:
                plural = kind.plural.partition(".")[0]
                resource |= {"resource": plural, "group": kind.group()}
                if not kind.namespaced and not self.arguments.has("all-namespaces"):
                    group = f" in group '{kind.group()}'" if kind.group() else ""
                    self.warn(f"resource '{plural}' is not namespace scoped{group}\n")
        if not self.arguments.has("all-namespaces"):  # also for nodes, so a RoleBinding can make it "yes"
            resource["namespace"] = self.namespace
        if "subresource" in self.arguments.flags:
            resource["subresource"] = self.arguments.flags["subresource"]
        return {"resourceAttributes": resource}

    def begin(self) -> None:
        self.pending = 1
        kind = self.review if self.asked else "SelfSubjectReview"
        group = "authorization.k8s.io/v1" if self.asked else "authentication.k8s.io/v1"
        self.client.create(
            f"{kind.lower()}s",
            {"apiVersion": group, "kind": kind, **({"spec": self.asked} if self.asked else {})},
            then=self.answered,
            because=self.because,
            timeout=REQUEST_TIMEOUT,
        )

    def answered(self, reply: Reply, _: object) -> None:
        """Print the answer."""
        if not reply.ok:
            self.print_refusal(reply)
        elif self.format.shows_objects:
            with self.printing():
                self.output(self.format.formatted([reply.body]))
        elif not self.asked:
            user = get(reply.body, "status.userInfo") or {}
            rows = [["ATTRIBUTE", "VALUE"], ["Username", user.get("username", "")]]
            self.output(aligned([*rows, ["Groups", f"[{' '.join(user.get('groups') or ())}]"]]))
        elif "namespace" in self.asked:
            status = reply.body["status"]
            if status.get("incomplete"):
                self.warn(f"the list may be incomplete: {status.get('evaluationError', '')}")
            with self.printing():
                rule_table = rule_rows(
                    (*status.get("resourceRules", ()), *status.get("nonResourceRules", ()))
                )
                header = [] if self.arguments.has("no-headers") else [list(RULE_TITLES)]
                self.output(aligned([*header, *map(list, rule_table)]))
        else:
            is_allowed = get(reply.body, "status.allowed")
            reason = get(reply.body, "status.reason")
            if not self.arguments.has("quiet"):
                self.output("yes" if is_allowed else f"no - {reason}" if reason else "no")
            self.has_failed = not is_allowed
        self.request_done()
