"""What an instructor can do when somebody in the room disturbs joining: admit a learner by hand, lift the
limit on wrong codes, and remove many members at once."""

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import ngettext
from django.views.decorators.http import require_POST

from courses.accounts.forms import NicknameForm, RemoveMembersForm
from courses.accounts.views.team import page
from courses.classroom import classes
from courses.classroom.access import own_class_or_404
from courses.errors import Refused
from courses.people import personal_codes


@login_required
@require_POST
def admit(request: HttpRequest, class_id: int) -> HttpResponse:
    classroom = own_class_or_404(request, class_id)
    form = NicknameForm(request.POST)
    if form.is_valid():
        try:
            membership = classes.admit(classroom=classroom, nickname=form.cleaned_data["nickname"])
        except Refused as refusal:
            form.add_error("nickname", str(refusal))
        else:
            words = {
                "nickname": membership.nickname,
                "code": personal_codes.personal_code(membership.learner_id),
                "url": request.build_absolute_uri(reverse("courses:restore_place")),
            }
            message = _(
                "%(nickname)s is in this class. Give the personal code %(code)s only to %(nickname)s, who "
                "enters it at %(url)s. You will not see it again."
            )
            messages.success(request, message % words)
            return redirect("courses:people", class_id=class_id)
    return page(request, classroom, admit=form)


@login_required
@require_POST
def unlock(request: HttpRequest, class_id: int) -> HttpResponse:
    classes.unlock(classroom=own_class_or_404(request, class_id))
    messages.success(request, _("Wrong codes no longer keep your learners out. Ask them to try again."))
    return redirect("courses:people", class_id=class_id)


@login_required
@require_POST
def remove_members(request: HttpRequest, class_id: int) -> HttpResponse:
    classroom = own_class_or_404(request, class_id)
    form = RemoveMembersForm(request.POST, classroom=classroom)
    if not form.is_valid():
        return page(request, classroom, removal=form)
    if form.cleaned_data["closes"]:  # first, or a script takes the places again
        classes.set_open(classroom=classroom, is_open=False)
    members = form.cleaned_data["members"]
    for membership in members:
        classes.leave(owner=membership.learner_id, classroom_id=class_id, is_removed=True)
    message = ngettext("%(count)d learner was removed.", "%(count)d learners were removed.", len(members))
    messages.success(request, message % {"count": len(members)})
    return redirect("courses:people", class_id=class_id)
