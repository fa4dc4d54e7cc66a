"""Launches from Open edX: who gets which account and role, and what is refused."""

import json
from copy import deepcopy
from datetime import timedelta

import jwt
import pytest
from django.contrib.auth.models import User
from django.core.cache import cache
from django.test import Client
from lti_tool.models import LtiContext, LtiDeployment, LtiUser

from courses.classroom import classes
from courses.lti import handshake
from courses.lti.claims import COURSE_ROLES, SPEC
from courses.models import Classroom, LmsIdentity, LmsMember, Membership
from tests.support.lms import TOOL, Form, Visitor, claims_in, tool_key

CLAIM = f"{SPEC}/lti/claim"
IN_FRAME = {"Sec-Fetch-Dest": "iframe"}


def assert_refused(response, text="open the link there again", status=400):
    assert (response.status_code, text in response.text) == (status, True), response.text
    assert not response.cookies


def test_first_launch_of_an_instructor_creates_the_class(lms, component, amara):
    assert_refused(amara.launch(component), "Ask your instructor to open this link once")
    assert not User.objects.exists()

    ines = Visitor(lms, "ines", "instructor", name="Ines Weber")
    assert "Connected to Open edX" in ines.get(ines.launch(component).url).text
    assert amara.get(amara.launch(component).url).status_code == 200

    room, member = Classroom.objects.get(), Membership.objects.get()
    assert (room.name, room.lead.get_full_name(), room.is_joinable) == (
        "Cloud Computing",
        "Ines Weber",
        False,
    )
    assert (member.name, member.email) == ("Amara Okafor", "amara@school.example")
    assert (
        member.learner_id == amara.session["owner"]
        and member.last_visited_at
        and "Amara" not in member.nickname
    )


def test_components_with_their_own_client_ids_share_class_and_accounts(lms, component, ines, amara):
    for each in (component, lms.connect()):
        assert amara.launch(each).status_code == 302

    assert (Classroom.objects.count(), Membership.objects.count(), User.objects.count()) == (1, 1, 2)


def test_login_redirects_without_a_script_and_stores_nothing(
    lms, component, amara, django_assert_num_queries
):
    parameters = {"iss": lms.address, "login_hint": "amara", "target_link_uri": "https://evil.example/"}
    with django_assert_num_queries(1):
        response = amara.post("/lti/login/", parameters)

    assert response.url.startswith(lms.address) and "evil" not in response.url
    for wrong in ({"iss": "https://other.example\0"}, {"client_id": "other"}):
        assert_refused(amara.get("/lti/login/", parameters | wrong), "not registered")


def test_launch_works_once_and_only_in_its_browser(component, ines, amara):
    fields = amara.authorize(component)
    cookies = deepcopy(amara.cookies)
    assert_refused(ines.post("/lti/launch/", fields))
    cache.clear()
    assert amara.post("/lti/launch/", fields).status_code == 302

    cache.clear()
    amara.cookies = cookies
    assert_refused(amara.post("/lti/launch/", fields), "nonce")


def test_forged_or_expired_launch_changes_no_session(component, ines, monkeypatch):
    session = dict(ines.session)
    for claims in (
        {"exp": 1},
        {"exp": None},
        {"iss": "https://other.example"},
        {"aud": "other"},
        {"azp": "other"},
        {"aud": [component.client_id, "other"], "azp": None},
        {"nonce": "other"},
        {"sub": "x" * 300},
        {f"{CLAIM}/version": "1.1"},
        {f"{CLAIM}/message_type": "LtiStartProctoring"},
        {f"{CLAIM}/resource_link": 1},
        {f"{CLAIM}/deployment_id": None},
    ):
        assert_refused(ines.launch(component, {"sub": "mallory", **claims}))
    fields = ines.authorize(component, {"sub": "mallory"})
    for key, algorithm in ((tool_key().get_op_key("sign"), "RS256"), ("x" * 32, "HS256"), (None, "none")):
        token = jwt.encode(claims_in(fields["id_token"]), key, algorithm, {"kid": "key-1"})
        assert_refused(ines.post("/lti/launch/", fields | {"id_token": token}))
    for token in ("", "ä.b.c"):
        assert_refused(ines.post("/lti/launch/", fields | {"id_token": token}))
    monkeypatch.setattr(handshake, "LMS_LOGIN_SECONDS", -1)
    assert_refused(ines.post("/lti/launch/", fields), "state cookie")

    assert dict(ines.session) == session and User.objects.count() == 1


def test_launch_gives_a_new_session_and_asks_before_merging(component, ines, amara, join, other_instructor):
    amara.cookies = join(classes.create(instructor=other_instructor, name="Other"), "Birk").cookies
    key, birk = amara.session.session_key, amara.session["owner"]

    response = amara.get(amara.launch(component).url)

    assert response.resolver_match.url_name == "earlier_progress"
    assert amara.session.session_key != key and amara.session["owner"] != birk
    assert Membership.objects.get(nickname="Birk").learner_id == birk


def test_ticket_of_a_frame_works_once_and_only_from_our_page(lms, component, ines, amara):
    form = Form(amara.post("/lti/launch/", amara.authorize(component), headers=IN_FRAME).content)
    victim = Visitor(lms, "birk")
    assert_refused(victim.post(form.action, form.fields, headers={"Origin": "https://evil.example"}))

    for browser, status in ((amara, 302), (amara, 302), (victim, 400)):
        redirect = browser.post(form.action, form.fields, headers={"Origin": TOOL})
        assert browser.get(redirect.url).status_code == status


def test_frame_without_cookies_offers_a_window_before_it_asks_the_lms(lms, component, amara):
    probe = amara.get(lms.start_url(component, "amara"), headers=IN_FRAME)
    assert "SameSite=None; Partitioned; Secure" in probe.cookies.output()

    assert amara.get(probe.url, headers=IN_FRAME).url.startswith(lms.address)
    page = Client().get(probe.url, headers=IN_FRAME).text
    assert 'href="/lti/login/?iss=' in page and 'target="_blank"' in page


def test_unknown_deployment_waits_for_the_operator(component, ines):
    assert_refused(ines.launch(component, {f"{CLAIM}/deployment_id": "2"}), "activate the deployment")

    assert not LtiDeployment.objects.get(deployment_id="2").is_active and Classroom.objects.count() == 1


def test_launch_says_when_the_lms_is_down(lms, component, amara):
    lms.fail(503, at="public_keysets")

    assert_refused(amara.launch(component), "again in a minute", 502)


def test_made_up_key_ids_do_not_each_cause_a_request_to_the_lms(lms, component, ines, monkeypatch):
    monkeypatch.setattr(handshake, "LMS_KEYS_PAUSE_SECONDS", 3600)
    fields = ines.authorize(component)
    for key_id in ("one", "two"):
        token = jwt.encode({}, "x" * 32, headers={"kid": key_id})
        assert_refused(ines.post("/lti/launch/", fields | {"id_token": token}), "does not have the key")
        lms.fail(503, at="public_keysets")

    assert ines.post("/lti/launch/", fields).status_code == 302


def test_launch_never_makes_or_opens_an_operator(lms, component):
    operator = User.objects.create_superuser("admin", "admin@school.example")
    visitor = Visitor(lms, "admin", "global_staff", name="admin", email=operator.email)
    visitor.launch(component)

    user = LmsIdentity.objects.get().user
    assert user != operator and not (user.is_staff or user.get_all_permissions() or user.email)
    for fields, text in (
        ({"is_staff": True}, "operator cannot be opened"),
        ({"is_active": False}, "disabled"),
    ):
        User.objects.filter(pk=user.pk).update(**fields)
        assert_refused(visitor.launch(component), text)


def test_roles_count_only_in_their_course_and_need_no_name(lms, component, ines):
    room, jo = Classroom.objects.get(), Visitor(lms, "jo", "instructor")
    page = f"/teach/classes/{room.pk}/lms/"
    jo.launch(lms.connect(course="Other", like=component))
    professor = "http://purl.imsglobal.org/vocab/lis/v2/institution/person#Instructor"
    assert_refused(jo.launch(component, {f"{CLAIM}/roles": [professor]}), "neither a learner")
    assert jo.get(page).status_code == 404

    jo.launch(component, {f"{CLAIM}/roles": ["Instructor", f"{COURSE_ROLES}/Instructor#TeachingAssistant"]})
    assert jo.get(page).status_code == 200 and room.assistants.count() == 1

    lms.enrol("jo", "Community TA")
    jo.launch(component)
    assert jo.get(page).status_code == 404 and room.memberships.get().display_name == "Learner 1"


@pytest.mark.parametrize("value", [7, "<b>\0\ud800" * 200], ids=["number", "text"])
def test_odd_optional_claims_do_no_harm(component, ines, amara, value):
    names = ("name", "email", f"{CLAIM}/custom", f"{CLAIM}/lis", f"{SPEC}/lti-ags/claim/endpoint")

    assert amara.launch(component, dict.fromkeys(names, value)).status_code == 302


def test_data_from_the_lms_is_exported_and_deleted(lms, component, ines, amara):
    amara.launch(component)
    browser = Client()
    browser.cookies = amara.cookies

    data = json.loads(browser.get("/me/export/").getvalue())
    assert data["account"]["lms_identities"] == [{"issuer": lms.address, "subject": "amara"}]
    assert data["classes"][0]["LMS members"][0]["subject"] == "amara"
    assert "amara@school.example" in str(data)

    Classroom.objects.get().delete()
    browser.post("/me/remove/", {"is_sure": "on"})
    assert [each.subject for each in LmsIdentity.objects.all()] == ["ines"]
    assert not any(model.objects.exists() for model in (LmsMember, LtiUser, LtiContext))


def test_session_lasts_14_days_from_the_last_launch(component, ines, amara):
    for _launch in range(2):
        amara.launch(component)
        session = amara.session
        assert round(session.get_expiry_age() / (24 * 3600)) == 14
        session.set_expiry(timedelta(days=1))
        session.save()
