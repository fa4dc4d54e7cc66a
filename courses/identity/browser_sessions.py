"""The session engine of the site. Members have Django's database sessions; visitors have none.

The cookie of a visitor without account or class holds the signed owner id itself, and nothing is stored.
Otherwise each request of a client that keeps no cookies would leave a row for 200 days. Joining a class or
signing in creates a row. A signed cookie whose owner is a member is refused, because somebody else may have
planted it in the browser.

If a learner was merged into another one, its browsers belong to that one. A session whose access has ended
(`personal_codes.py`) is empty.
"""

from typing import Any, TypeGuard

from asgiref.sync import sync_to_async
from django.conf import settings
from django.contrib.auth import SESSION_KEY as USER
from django.contrib.sessions.backends import db
from django.contrib.sessions.models import Session
from django.core.signing import BadSignature, TimestampSigner
from django.utils import timezone

from courses.identity.personal_codes import ACCESS, current_access, current_owner
from courses.identity.users import is_member
from k8sarch.database.prepared import Prepared
from k8sarch.sandbox.web.identity import OWNER

# The salt has the package's former name. Another one would invalidate all that was signed.
SIGNER = TimestampSigner(salt="courses.people.browser_sessions")
SESSION_DATA = Prepared(
    lambda key, now: Session.objects.filter(pk=key, expire_date__gt=now).values_list("session_data")
)


class SessionStore(db.SessionStore):
    def load(self) -> dict[str, Any]:
        data = self._load_signed(self.session_key) if is_signed(self.session_key) else self._load_row()
        if data is None:
            self._session_key = None
        return data or {}

    def _load_row(self) -> dict[str, Any] | None:
        rows = SESSION_DATA.rows(key=self.session_key, now=timezone.now())
        return refresh_session_data(self.decode(rows[0][0])) if rows else None

    @staticmethod
    def _load_signed(key: str) -> dict[str, Any] | None:
        try:
            data = refresh_session_data({OWNER: SIGNER.unsign(key, max_age=settings.SESSION_COOKIE_AGE)})
        except BadSignature:
            return None
        return None if data is None or is_member(owner=data[OWNER]) else data

    async def aload(self) -> dict[str, Any]:
        return await sync_to_async(self.load)()

    def create(self) -> None:
        content = dict(self.items())
        if content.keys() == {OWNER} and not is_member(owner=content[OWNER]):
            self._session_key = SIGNER.sign(content[OWNER])
            self.modified = True
        else:
            super().create()

    async def acreate(self) -> None:
        await sync_to_async(self.create)()

    def save(self, must_create: bool = False) -> None:
        if must_create or not (self.session_key is None or is_signed(self.session_key)):
            super().save(must_create)
        else:
            self.create()

    async def asave(self, must_create: bool = False) -> None:
        await sync_to_async(self.save)(must_create)


def is_signed(key: str | None) -> TypeGuard[str]:
    """Whether a cookie's value is a signed owner id, and not the key of a row."""
    return key is not None and SIGNER.sep in key


def refresh_session_data(data: dict[str, Any]) -> dict[str, Any] | None:
    """Return session data with the current owner id, or None if its access has ended."""
    if OWNER not in data:
        return data
    if USER in data:  # its password gives access
        return {**data, OWNER: current_owner(data[OWNER])}
    current = current_access(data[OWNER], data.get(ACCESS, ""))
    if current is None:
        return None
    owner, access = current
    return {**data, OWNER: owner} | ({ACCESS: access} if access or ACCESS in data else {})
