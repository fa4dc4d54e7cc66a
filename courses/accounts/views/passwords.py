"""Reset a password with a link, or change it while signed in. These are Django's views with our pages and
limits.
"""

from django.contrib import messages
from django.contrib.auth import views as auth
from django.contrib.auth.decorators import login_required
from django.contrib.auth.forms import PasswordChangeForm, SetPasswordForm
from django.contrib.auth.models import User
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.urls import reverse_lazy
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods

from courses.accounts.forms import ChangePasswordForm, ForgotPasswordForm, NewPasswordForm
from courses.identity import rate_limits
from courses.limits import PASSWORD_MAIL_WINDOW_SECONDS, PASSWORD_MAILS_MAX
from k8sarch.sandbox.web import open_sockets


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def forgotten(request: HttpRequest) -> HttpResponse:
    """Send a link to the account with that e-mail address. The response is the same if there is none, or if
    too many links were sent.
    """
    form = ForgotPasswordForm(request.POST or None)
    if request.method != "POST" or not form.is_valid():
        return render(
            request, "courses/accounts/forgotten.html", {"form": form}, status=400 if form.errors else 200
        )
    keys = (f"mail/{rate_limits.network_of(request)}", f"mail/{form.cleaned_data['email'].lower()[:254]}")
    if all(rate_limits.tries_of(key) < PASSWORD_MAILS_MAX for key in keys):
        form.save(
            request=request,
            use_https=request.is_secure(),
            subject_template_name="courses/accounts/mail_subject.txt",
            email_template_name="courses/accounts/mail.txt",
        )
    for key in keys:
        rate_limits.add_try(key, PASSWORD_MAIL_WINDOW_SECONDS)
    return render(request, "courses/accounts/mail_sent.html")


class NewPasswordView(auth.PasswordResetConfirmView):
    """Choose a password with a link. The link works once and disappears from the address bar immediately."""

    form_class = NewPasswordForm
    template_name = "courses/accounts/password_new.html"
    success_url = reverse_lazy("courses:sign_in")

    def form_valid(self, form: "SetPasswordForm[User]") -> HttpResponse:
        response = super().form_valid(form)
        open_sockets.end([open_sockets.account_name(form.user.pk)])
        messages.success(self.request, _("Your password is changed. Sign in with the new one."))
        return response


class ChangePasswordView(auth.PasswordChangeView):
    """Change the password. All other browsers are signed out."""

    form_class = ChangePasswordForm
    template_name = "courses/accounts/password.html"
    success_url = reverse_lazy("courses:mine")

    def form_valid(self, form: PasswordChangeForm) -> HttpResponse:
        response = super().form_valid(form)
        open_sockets.end([open_sockets.account_name(form.user.pk)])
        messages.success(self.request, _("Your password is changed. Other browsers were signed out."))
        return response


form_methods_only = require_http_methods(["GET", "HEAD", "POST"])
new = form_methods_only(NewPasswordView.as_view())
change = login_required(never_cache(form_methods_only(ChangePasswordView.as_view())))
