"""`kubectl certificate approve` and `deny`: decide about CertificateSigningRequests.

Source: `k8s.io/kubectl/pkg/cmd/certificates/certificates.go`.
"""

from ...api.document import Document
from ...api.resource import Resource
from ...api.resources.certificatesigningrequest import APPROVED, DENIED, CertificateSigningRequest
from ..parser import UsageError
from ..verb import Verb, make_reference

DECISIONS = {"approve": APPROVED, "deny": DENIED}
NO_NAME = "error: one or more CSRs must be specified as <name> or -f <filename>"


class Certificate(Verb):
    """Approves or denies certificate requests."""

    usage = "kubectl certificate approve NAME…\nkubectl certificate deny NAME…"
    flags = ("force", "filename", "output")

    def check(self) -> None:
        self.action, *names = self.arguments.words or [""]
        if self.action not in DECISIONS:
            raise UsageError(
                "error: say what to do: kubectl certificate approve, or kubectl certificate deny"
            )
        if not names and not self.has_files:
            raise UsageError(NO_NAME)
        self.set_targets([name if "/" in name else f"csr/{name}" for name in names])

    def begin(self) -> None:
        self.visit_all()

    def process(self, document: Document, kind: type[Resource], name: str) -> None:
        view, decision = CertificateSigningRequest(document), DECISIONS[self.action]
        if kind is not CertificateSigningRequest:
            self.print_error(f"error: can only handle CertificateSigningRequest objects, got {kind.kind}")
            return
        opposite = DENIED if decision == APPROVED else APPROVED
        if view.condition(opposite):
            self.print_error(f'error: certificate signing request "{name}" is already {opposite}')
            return
        if not view.condition(decision):
            message = f"This CSR was {decision.lower()} by kubectl certificate {self.action}."
            document = view.with_condition(
                decision, f"Kubectl{self.action.title()}", message, self.terminal.now
            )
        elif not self.arguments.has("force"):
            self.show(kind, document, decision.lower())
            return
        target = make_reference(kind, document)
        self.request("update", target, self.written, (target, decision.lower()), document, None, "approval")
