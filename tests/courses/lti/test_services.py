"""Requests to the services of Open edX, over HTTP."""

import pytest

from courses.lti.http import PlatformError
from courses.lti.services import ROSTER_SCOPE, Services

pytestmark = pytest.mark.django_db

SCORE = {
    "userId": "amara",
    "scoreGiven": 3,
    "scoreMaximum": 4,
    "timestamp": "2020-01-01T10:00:00Z",
    "activityProgress": "Completed",
    "gradingProgress": "FullyGraded",
}


def test_score_reaches_the_gradebook_once_and_only_with_its_scope(lms):
    component = lms.connect()
    services = Services(component.deployment)

    services.post_score(f"{component.line_item_url}?type_id=1", SCORE)

    assert lms.grades(component) == {"amara": 0.75}
    with pytest.raises(PlatformError) as again:
        services.post_score(component.line_item_url, SCORE)
    assert again.value.status == 400 and "timestamp" in again.value.detail
    with pytest.raises(PlatformError, match="403"):
        services.request("POST", f"{component.line_item_url}/scores", ROSTER_SCOPE, {}, SCORE)


def test_roster_is_read_page_by_page_up_to_a_limit(lms, monkeypatch):
    monkeypatch.setattr("courses.lti.services.LMS_PAGES_MAX", 3)
    component = lms.connect()
    for number in range(5):
        lms.enrol(f"learner-{number}")
    services = Services(component.deployment)

    assert len(services.members(f"{component.roster_url}?limit=2")) == 5
    with pytest.raises(PlatformError, match="too large"):
        services.members(f"{component.roster_url}?limit=1")


@pytest.mark.parametrize(
    ("fault", "message"), [("hang", "did not answer"), (302, "302"), (200, "cannot be read")]
)
def test_request_to_a_broken_lms_ends(lms, settings, fault, message):
    component = lms.connect()
    lms.fail(fault)
    if fault == "hang":
        settings.LMS_TIMEOUT = 0.1

    with pytest.raises(PlatformError, match=message):
        Services(component.deployment).members(component.roster_url)
