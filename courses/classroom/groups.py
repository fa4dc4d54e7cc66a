"""The groups of a class. A group is a name on the roster; it can have tutors and dates of its own."""

from django.http import HttpRequest

from courses.models import Classroom


def list_groups(classroom: Classroom) -> list[str]:
    """The names of the groups, in alphabetical order."""
    names = classroom.memberships.exclude(group="").values_list("group", flat=True).distinct()
    return sorted(names, key=str.casefold)


def select_group(request: HttpRequest, classroom: Classroom) -> str:
    """The group that the tabs of a class show to this user, or "" for all groups.

    `?group=` chooses one, and the session keeps the choice. A tutor begins with their own group.
    """
    key = f"group-{classroom.pk}"
    groups = list_groups(classroom)
    if request.GET.get("group") in ["", *groups]:
        request.session[key] = request.GET["group"]
    if key in request.session:
        return request.session[key] if request.session[key] in groups else ""
    tutored = classroom.tutors.filter(user=request.user.pk, group__in=groups).order_by("group").first()
    return tutored.group if tutored else ""
