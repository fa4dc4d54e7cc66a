"""An LMS for the tests: the Django app `lti_consumer` of Open edX, without the rest of Open edX.

Everything under /api/ is theirs: authorization, key set, token endpoint, scopes, the validation of deep
links, line items, scores and roster, with their models and serializers. So is the rule for when a score
reaches the gradebook.

This file supplies what that app asks of the platform around it (components, enrolments, staff rights, the
gradebook), a page for a component, and the controls of `tests/support/lms.py`. It runs in its own process,
with the packages of requirements.txt, and ends when its standard input is closed.
"""

import json
import sys
import threading
from functools import cache
from types import SimpleNamespace
from uuid import uuid4

import django
from cryptography.hazmat.primitives.asymmetric import rsa
from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat
from django.conf import settings
from django.core.handlers.wsgi import WSGIHandler
from django.core.management import call_command
from django.core.servers.basehttp import ThreadedWSGIServer, WSGIRequestHandler
from django.http import HttpResponse, JsonResponse
from django.urls import include, path
from django.utils.html import format_html

ThreadedWSGIServer.request_queue_size = 128
WSGIRequestHandler.disable_nagle_algorithm = True
server = ThreadedWSGIServer(("127.0.0.1", 0), WSGIRequestHandler)
settings.configure(
    SECRET_KEY="tests",
    PLATFORM_NAME="Open edX",
    LMS_ROOT_URL=f"http://127.0.0.1:{server.server_port}",
    ALLOWED_HOSTS=["127.0.0.1"],
    USAGE_ID_PATTERN=r"(?P<usage_id>[^/]+)",
    ROOT_URLCONF=__name__,
    INSTALLED_APPS=["django.contrib.auth", "django.contrib.contenttypes", "config_models", "lti_consumer"],
    MIGRATION_MODULES=dict.fromkeys(["auth", "contenttypes", "lti_consumer"]),
    MIDDLEWARE=[
        "django.middleware.common.CommonMiddleware",
        "edx_django_utils.cache.middleware.RequestCacheMiddleware",
        f"{__name__}.with_faults",
    ],
    TEMPLATES=[{"BACKEND": "django.template.backends.django.DjangoTemplates", "APP_DIRS": True}],
    DATABASES={
        "default": {
            "ENGINE": "django.db.backends.sqlite3",
            "NAME": sys.argv[1],
            "OPTIONS": {
                "timeout": 60,
                "transaction_mode": "IMMEDIATE",
                "init_command": "PRAGMA synchronous=OFF",
            },
        }
    },
    LOGGING_CONFIG=None,
)
django.setup()

from lti_consumer import api, models  # noqa: E402
from lti_consumer.data import Lti1p3LaunchData  # noqa: E402
from lti_consumer.lti_1p3 import consumer  # noqa: E402
from lti_consumer.plugin import compat  # noqa: E402
from opaque_keys.edx.keys import CourseKey  # noqa: E402

KEY = rsa.generate_private_key(65537, 2048).private_bytes(Encoding.PEM, PrivateFormat.PKCS8, NoEncryption())
people = {}  # subject → role, name, email
blocks = {}  # location → Block
fault = {}
held = []  # an Event for each request that hangs


class Block:
    """A graded component of a course."""

    has_score, weight, display_name = True, 10, "k8sarch"
    scope_ids = SimpleNamespace(usage_id="")  # for its log

    def __init__(self):
        self.grades = {}

    def is_past_due(self):
        return False

    def max_score(self):
        return self.weight

    def set_user_module_score(self, user, score, maximum, comment):
        self.grades[user] = score


compat.load_enough_xblock = compat.load_block_as_user = blocks.__getitem__
compat.get_user_from_external_user_id = str
compat.user_has_studio_write_access = lambda user, course: True
compat.merge_course_forum_roles = lambda course, members: members
compat.get_course_members = lambda course: {
    number: {"id": number, "roles": [person["role"]], **person}
    for number, person in enumerate(people.values())
}
compat.batch_get_or_create_externalids = lambda users: [
    SimpleNamespace(external_user_id=each) for each in people
]
# Otherwise each request parses the private key again, which takes most of its time.
consumer.PlatformKeyHandler = models.PlatformKeyHandler = cache(consumer.PlatformKeyHandler)


def with_faults(get_response):
    def respond(request):
        request.user = None
        how = (
            fault.get("how")
            if request.path.startswith("/api/") and fault.get("at", "") in request.path
            else None
        )
        if how == "hang":
            held.append(released := threading.Event())
            released.wait()
            how = 504
        body = "[]" if how == 400 else "Planted fault"  # as Moodle refuses a user whom it does not grade
        return HttpResponse(body, status=how) if how else get_response(request)

    return respond


def launch_data(component, subject):
    config, person = models.LtiConfiguration.objects.get(pk=component), people.get(subject, {})
    return Lti1p3LaunchData(
        user_id=subject,
        user_role=person.get("role"),
        name=person.get("name"),
        email=person.get("email"),
        config_id=config.config_id,
        resource_link_id=str(config.location),
        context_id=str(config.location.course_key),
        context_type=["course_offering"],
        context_title="Cloud Computing",
        launch_presentation_document_target="iframe",
    )


class Controls:
    """See `Lms` in tests/support/lms.py."""

    def reset(self):
        people.clear()
        self.fail(None, "")

    def fail(self, how, at):
        fault.update(how=how, at=at)
        while held:
            held.pop().set()

    def hanging(self):
        return len(held)

    def enrol(self, subject, **person):
        people[subject] = person

    def enrol_many(self, count):
        for number in range(count):
            self.enrol(f"learner-{number}", role="student", name=f"Person {number}")

    def unenrol(self, subject):
        del people[subject]

    def add_component(self, tool, public_key, course, like, mode):
        course_key = CourseKey.from_string(f"course-v1:School+{course}+1")
        models.CourseAllowPIISharingInLTIFlag.objects.create(course_id=course_key, enabled=True)
        location = course_key.make_usage_key("lti_consumer", uuid4().hex)
        blocks[location] = Block()
        if like:
            passport = models.LtiConfiguration.objects.get(pk=like).lti_1p3_passport
        else:
            passport = models.Lti1p3Passport.objects.create(
                lti_1p3_internal_private_key=KEY.decode(),
                lti_1p3_internal_private_key_id="key-1",
                lti_1p3_tool_public_key=public_key,
                lti_1p3_tool_keyset_url="" if public_key else f"{tool}/lti/jwks/",
            )
        config = models.LtiConfiguration.objects.create(
            version="lti_1p3",
            config_store="CONFIG_ON_DB",
            location=location,
            lti_1p3_passport=passport,
            lti_1p3_oidc_url=f"{tool}/lti/login/",
            lti_1p3_launch_url=f"{tool}/lti/launch/",
            lti_advantage_deep_linking_launch_url=f"{tool}/lti/launch/",
            lti_advantage_deep_linking_enabled=True,
            lti_advantage_enable_nrps=True,
            lti_advantage_ags_mode=mode,
        )
        services = config.get_lti_consumer()
        return {
            **api.get_lti_1p3_launch_info(launch_data(config.pk, "")),
            "id": config.pk,
            "context_id": str(course_key),
            "line_item_url": services.ags.lineitem_url,
            "line_items_url": services.ags.lineitems_url,
            "roster_url": services.nrps.context_memberships_url,
        }

    def start_url(self, component, subject, picks, item):
        items = list(models.LtiDlContentItem.objects.filter(lti_configuration=component).order_by("pk"))
        chosen = items[item].pk if items else None
        return api.get_lti_1p3_launch_start_url(launch_data(component, subject), picks, chosen)

    def content_items(self, component):
        items = models.LtiDlContentItem.objects.filter(lti_configuration=component)
        return [each.attributes for each in items.order_by("pk")]

    def line_item(self, component, changes):
        config = models.LtiConfiguration.objects.get(pk=component)
        config.ltiagslineitem_set.update_or_create(resource_link_id=config.location, defaults=changes)
        return config.ltiagslineitem_set.values("label", "score_maximum", "resource_id").get()

    def scores(self, component):
        rows = models.LtiAgsScore.objects.filter(line_item__lti_configuration=component)
        return {row["user_id"]: row for row in rows.values()}

    def grades(self, component):
        return blocks[models.LtiConfiguration.objects.get(pk=component).location].grades

    def sign(self, claims):
        return consumer.PlatformKeyHandler(KEY.decode(), "key-1").encode_and_sign(claims)


def control(request, name):
    return JsonResponse(getattr(Controls(), name)(**json.loads(request.body)), safe=False)


def page(request):
    html = (
        '<a href="{0}">Launch</a>'
        if "link" in request.GET
        else '<iframe src="{0}" width="100%" height="780"></iframe>'
    )
    return HttpResponse(
        format_html("<!doctype html><title>LMS</title><p>Cloud Computing</p>" + html, request.GET["url"])
    )


urlpatterns = [
    path("api/", include("lti_consumer.plugin.urls")),
    path("control/<name>", control),
    path("page", page),
]

call_command("migrate", run_syncdb=True, verbosity=0)
server.set_app(WSGIHandler())
threading.Thread(target=server.serve_forever, daemon=True).start()
print(settings.LMS_ROOT_URL, flush=True)
sys.stdin.read()
