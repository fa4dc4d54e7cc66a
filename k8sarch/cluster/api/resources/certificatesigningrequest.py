"""CertificateSigningRequest: asks a signer for an X.509 certificate. Somebody must approve it first.

Source: k8s `pkg/apis/certificates/validation/validation.go`, `pkg/registry/certificates/certificates`.
"""

from collections.abc import Iterator

from ...kernel.clock import Instant, seconds
from ..base64_fields import check_base64
from ..document import Document, get
from ..errors import Problem, duplicate, forbidden, invalid, required, unsupported
from ..resource import AGE, NAME, Column, Field, Resource
from ..times import human_duration, timestamp
from ..x509 import USAGES, expiry_of, parse_request

CLIENT = "kubernetes.io/kube-apiserver-client"
KUBELET_CLIENT = "kubernetes.io/kube-apiserver-client-kubelet"
KUBELET_SERVING = "kubernetes.io/kubelet-serving"
LEGACY = "kubernetes.io/legacy-unknown"
APPROVED, DENIED, FAILED = "Approved", "Denied", "Failed"
DECISIONS = (APPROVED, DENIED)
LIFE_MIN = 600  # seconds


def condition_cell(request: "CertificateSigningRequest", now: Instant) -> str:
    decision = next((each for each in (DENIED, APPROVED) if request.condition(each)), "Pending")
    return decision + ",Failed" * bool(request.condition(FAILED)) + ",Issued" * bool(request.certificate)


class CertificateSigningRequest(Resource):
    __slots__ = ()
    api_version, kind = "certificates.k8s.io/v1", "CertificateSigningRequest"
    plural, singular, short = "certificatesigningrequests", "certificatesigningrequest", ("csr",)
    namespaced = False
    name_rule = "path"
    subresources = ("approval", "status")
    selectable = ("spec.signerName",)

    request = Field("spec.request", str, default="")
    signer = Field("spec.signerName", str, default="")
    usages = Field("spec.usages", list, default=[])
    life = Field("spec.expirationSeconds", int)
    username = Field("spec.username", str, default="")
    groups = Field("spec.groups", list, default=[])
    certificate = Field("status.certificate", str, default="")

    columns = (
        NAME,
        AGE,
        Column("SignerName", lambda view, now: view.signer or "<none>"),
        Column("Requestor", lambda view, now: view.username),
        Column(
            "RequestedDuration",
            lambda view, now: human_duration(seconds(view.life)) if view.life else "<none>",
        ),
        Column("Condition", condition_cell),
    )

    @classmethod
    def check_decoded(cls, document: Document) -> None:
        check_base64(
            cls.kind, {path: get(document, path, "") for path in ("spec.request", "status.certificate")}
        )

    @classmethod
    def prepare_for_create(cls, document: Document) -> Document:
        return {**document, "status": {}}

    @classmethod
    def prepare_for_update(cls, document: Document, current: Document) -> Document:
        return {**document, "spec": current["spec"]}

    @classmethod
    def requested_by(cls, document: Document, user: str, groups: tuple[str, ...]) -> Document:
        """A new request with the identity of its sender, instead of the one that it claims."""
        spec = {key: value for key, value in get(document, "spec", {}).items() if key not in ("uid", "extra")}
        return {**document, "spec": {**spec, "username": user, "groups": list(groups)}}

    def with_condition(self, type: str, reason: str, message: str, now: Instant) -> Document:
        added = {"type": type, "status": "True", "reason": reason, "message": message}
        conditions = [*self.conditions, {**added, "lastUpdateTime": timestamp(now)}]
        return {**self.document, "status": {**get(self.document, "status", {}), "conditions": conditions}}

    def written_through(self, subresource: str, old: "CertificateSigningRequest", now: Instant) -> Document:
        """The request after a write of `approval`, which cannot change the certificate, or of `status`, which
        cannot change the decision."""
        conditions, certificate = self.conditions, old.certificate
        if subresource == "status":
            conditions = [
                (old.condition(each["type"]) or each) if each.get("type") in DECISIONS else each
                for each in conditions
            ]
            certificate = self.certificate
        before = {(each["type"], each["status"]): each["lastTransitionTime"] for each in old.conditions}
        dated = [
            {
                "lastUpdateTime": timestamp(now),
                "lastTransitionTime": before.get((each.get("type"), each.get("status")), timestamp(now)),
                **each,
            }
            for each in conditions
        ]
        status = {"conditions": dated, "certificate": certificate}
        return {**self.document, "status": {key: value for key, value in status.items() if value}}

    def problems_of_creation(self) -> Iterator[Problem]:
        try:
            parse_request(self.request)
        except ValueError as error:
            yield invalid("spec.request", self.request, str(error))
        if not self.usages:
            yield required("spec.usages")
        for place, usage in enumerate(self.usages):
            if usage not in USAGES:
                yield unsupported(f"spec.usages[{place}]", usage, USAGES)
            if self.usages.index(usage) < place:
                yield duplicate(f"spec.usages[{place}]", usage)
        yield from signer_problems(self.signer)
        if self.life is not None and self.life < LIFE_MIN:
            why = "may not specify a duration less than 600 seconds (10 minutes)"
            yield invalid("spec.expirationSeconds", self.life, why)

    def problems_of_status(self, subresource: str, old: "CertificateSigningRequest") -> Iterator[Problem]:
        """A decision and a certificate are final."""
        types: set[str] = set()
        for place, condition in enumerate(self.conditions):
            path, type_, status = (
                f"status.conditions[{place}]",
                condition.get("type", ""),
                condition.get("status"),
            )
            allowed = ("True",) if type_ in (*DECISIONS, FAILED) else ("False", "True", "Unknown")
            if not type_:
                yield required(f"{path}.type")
            if status not in allowed:
                yield unsupported(f"{path}.status", status, allowed) if status else required(f"{path}.status")
            if type_ in types:
                yield duplicate(f"{path}.type", type_)
            types.add(type_)
            if type_ in DECISIONS and types >= {*DECISIONS}:
                yield invalid(
                    "status.conditions", type_, "Approved and Denied conditions are mutually exclusive"
                )
        for type_ in (*DECISIONS, FAILED):
            if old.condition(type_) and type_ not in types:
                yield forbidden("status.conditions", f'updates may not remove a condition of type "{type_}"')
            if subresource == "status" and type_ in DECISIONS and type_ in types and not old.condition(type_):
                yield forbidden("status.conditions", f'updates may not add a condition of type "{type_}"')
        if old.certificate and self.certificate != old.certificate:
            yield forbidden("status.certificate", "updates may not modify existing certificate content")
        elif self.certificate != old.certificate:
            try:
                expiry_of(self.certificate)
            except ValueError as error:
                yield invalid("status.certificate", "<certificate data>", str(error))


def signer_problems(signer: str) -> Iterator[Problem]:
    path, (domain, *rest) = "spec.signerName", signer.split("/")
    if not signer:
        yield required(path)
    elif signer == LEGACY:
        yield invalid(path, signer, "the legacy signerName is not allowed via this API version")
    elif len(rest) != 1:
        yield invalid(
            path, signer, "must be a fully qualified domain and path of the form 'example.com/signer-name'"
        )
    elif "." not in domain:
        yield invalid(path, domain, "should be a domain with at least two segments separated by dots")
