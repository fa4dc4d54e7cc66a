"""The program of the image `policy`: answers an AdmissionReview by rules, a list in YAML.

    - if: "!has(object.metadata.labels) || !('team' in object.metadata.labels)"
      deny: every object needs the label team
      code: 403
    - if: request.operation == 'DELETE'
      warn: it is gone for ever
    - patch: [{op: add, path: /metadata/annotations, value: {checked: "yes"}}]

A rule applies if its condition holds, or if it has none. Conditions are written in CEL, with the variables
`request`, `object` and `oldObject`. The rules after the first one that denies are ignored.

Source: `k8s.io/api/admission/v1/types.go`;
kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers.
"""

from base64 import b64encode
from typing import Any

import orjson

from ..api.cel import COST_MAX, CelError, Evaluation, Failure
from ..api.document import get
from ..api.yaml_documents import NotYaml, parse_yaml_documents
from ..kernel.cost import TooExpensive, budget, charge

VERSION = "admission.k8s.io/v1"
RULES_FILE = "/etc/policy/rules.yaml"
FORBIDDEN = 403


class InvalidInput(Exception):
    """The rules or the request are invalid. The text says why."""


def answer_review(content: str, rules: str) -> tuple[int, str]:
    """Return the status and the body of the answer to an AdmissionReview."""
    try:
        with budget(COST_MAX):
            charge(len(content) // 100)
            return 200, orjson.dumps(apply_rules(parse_request(content), parse_rules(rules))).decode()
    except TooExpensive:
        return 500, "the rules exceed the cost limit\n"
    except orjson.JSONEncodeError as error:  # the request is nested too deeply
        return 500, f"{error}\n"
    except InvalidInput as error:
        return 500, f"{error}\n"


def log_line(content: str, status: int, text: str) -> str:
    """Return what the program logs about an answer."""
    if status != 200:
        return f"error: {text}"
    request, response = parse_request(content), orjson.loads(text)["response"]
    key = "/".join(str(request[field]) for field in ("namespace", "name") if request.get(field))
    verdict = "allowed" if response["allowed"] else f"denied: {response['status']['message']}"
    patch_note = " with a patch" if "patch" in response else ""
    kind = get(request, "kind.kind")
    return f"{request.get('operation')} {kind} {key}: {verdict}{patch_note}\n"


def parse_request(content: str) -> dict[str, Any]:
    """Return the request of an AdmissionReview. Raises Unusable."""
    try:
        review = orjson.loads(content)
    except orjson.JSONDecodeError as error:
        raise InvalidInput("the body is not an AdmissionReview") from error
    request = review.get("request") if isinstance(review, dict) else None
    if not isinstance(request, dict) or review.get("apiVersion") != VERSION:
        raise InvalidInput("the body is not an AdmissionReview")
    return request


def parse_rules(text: str) -> tuple[dict[str, Any], ...]:
    """Parse the rules. Raises Unusable."""
    try:
        documents = parse_yaml_documents(text)
    except NotYaml as error:
        raise InvalidInput(f"the rules are invalid: {error}") from error
    rules = documents[0] if documents else []
    if not isinstance(rules, list) or not all(isinstance(rule, dict) for rule in rules):
        raise InvalidInput("the rules are invalid: they must be a list of objects")
    return tuple(rules)


def apply_rules(request: dict[str, Any], rules: tuple[dict[str, Any], ...]) -> dict[str, Any]:
    """Return the AdmissionReview with the response. Raises Unusable."""
    names = {"request": request, "object": request.get("object"), "oldObject": request.get("oldObject")}
    evaluation, patch, warnings = Evaluation(), [], []
    response: dict[str, Any] = {"uid": request.get("uid"), "allowed": True}
    for rule in rules:
        if not holds(rule.get("if"), names, evaluation):
            continue
        if "warn" in rule:
            warnings.append(str(rule["warn"]))
        if isinstance(rule.get("patch"), list):
            patch += rule["patch"]
        if "deny" in rule:
            code = rule.get("code", FORBIDDEN)
            reason = {"reason": "Forbidden"} if code == FORBIDDEN else {}
            response |= {"allowed": False, "status": {"code": code, "message": str(rule["deny"]), **reason}}
            break
    if warnings:
        response["warnings"] = warnings
    if patch and response["allowed"]:
        response |= {"patchType": "JSONPatch", "patch": b64encode(orjson.dumps(patch)).decode()}
    return {"apiVersion": VERSION, "kind": "AdmissionReview", "response": response}


def holds(condition: Any, names: dict[str, Any], evaluation: Evaluation) -> bool:
    """Return whether a condition holds. Raises Unusable."""
    if condition is None:
        return True
    try:
        return evaluation.result(str(condition), names) is True
    except (CelError, Failure) as error:
        raise InvalidInput(f"the condition '{condition}' cannot be evaluated: {error}") from error
