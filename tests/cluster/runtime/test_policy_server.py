"""The image `policy` answers AdmissionReviews by its rules."""

import orjson
import pytest

from k8sarch.cluster.runtime.policy_server import answer_review

POD = {"metadata": {"name": "web", "labels": {"app": "web"}}}


def review(new: dict | None = POD, **request) -> str:
    """An AdmissionReview."""
    request = {"uid": "1", "operation": "CREATE", "object": new, **request}
    return orjson.dumps({"apiVersion": "admission.k8s.io/v1", "request": request}).decode()


@pytest.mark.parametrize(
    ("rules", "wanted"),
    [
        ("", {"allowed": True}),
        (
            "[{deny: never}]",
            {"allowed": False, "status": {"code": 403, "message": "never", "reason": "Forbidden"}},
        ),
        (
            "[{deny: never, code: 422}, {if: 'a'}]",
            {"allowed": False, "status": {"code": 422, "message": "never"}},
        ),
        ("[{if: 'object.metadata.name == \"db\"', deny: never}]", {"allowed": True}),
        ("[{warn: one}, {warn: 2}]", {"allowed": True, "warnings": ["one", "2"]}),
        ("[{patch: [1]}]", {"allowed": True, "patchType": "JSONPatch", "patch": "WzFd"}),
    ],
)
def test_rules_decide_the_response(rules, wanted):
    status, text = answer_review(review(), rules)

    assert (status, orjson.loads(text)["response"]) == (200, {"uid": "1", **wanted})


@pytest.mark.parametrize(
    ("content", "rules", "why"),
    [
        ("hello", "", "the body is not an AdmissionReview"),
        ("[]", "", "the body is not an AdmissionReview"),
        (review(), "deny: never", "the rules are invalid: they must be a list of objects"),
        (review(), "[", "the rules are invalid: line "),
        (review(), "[{if: '1 +', deny: never}]", "the condition '1 +' cannot be evaluated: "),
        (review(None), "[{if: object.metadata.name == 'web'}]", "the condition 'object.metadata.name"),
    ],
)
def test_what_cannot_be_decided_is_an_error(content, rules, why):
    status, text = answer_review(content, rules)

    assert status == 500 and text.startswith(why)
