"""Finds the priority of a browser in the queues of the server (`k8sarch/site/admission.py`)."""

from django.contrib.auth import SESSION_KEY as USER
from django.utils import timezone

from courses.identity.browser_sessions import SessionStore
from courses.identity.users import is_member
from courses.models import Classroom, Sitting
from k8sarch.database.prepared import Prepared
from k8sarch.sandbox.web.identity import known_owner
from k8sarch.site.admission import Client, Priority

CLASS_SITTINGS = Sitting.objects.filter(class_exam__isnull=False)  # anybody can begin a mock exam
WRITING = Prepared(lambda owner, now: CLASS_SITTINGS.filter(learner=owner, ends_at__gt=now).values_list("pk"))
TEACHING = Prepared(lambda user_id: Classroom.objects.filter(instructors=user_id).values_list("pk")[:1])


def load_client(session_key: str) -> Client | None:
    """Return the person with this session, or None for a visitor. Raises DatabaseError."""
    session = SessionStore(session_key)
    owner, user_id = known_owner(session), session.get(USER)
    name = owner or str(user_id)
    if WRITING.rows(owner=owner, now=timezone.now()):
        return Client(Priority.EXAM, name)
    if user_id and TEACHING.rows(user_id=int(user_id)):
        return Client(Priority.INSTRUCTOR, name)
    if user_id or is_member(owner=owner):
        return Client(Priority.MEMBER, name)
    return None
