"""The URLs that an LMS uses, and those of a class's page "LMS"."""

from django.urls import path
from django.views.decorators.http import require_safe
from lti_tool.views import jwks

from courses.lti import class_views, picker, views

CLASS = "teach/classes/<int:class_id>/lms/"

urlpatterns = [
    path("lti/jwks/", require_safe(jwks), name="lti_jwks"),
    path("lti/login/", views.login, name="lti_login"),
    path("lti/launch/", views.launch, name="lti_launch"),
    path("lti/window/", views.window, name="lti_window"),
    path("lti/enter/", views.enter, name="lti_enter"),
    path("lti/pick/", picker.pick, name="lti_pick"),
    path(CLASS, class_views.lms_page, name="lms"),
    path(f"{CLASS}refresh/", class_views.refresh_now, name="lms_refresh"),
    path(f"{CLASS}move/", class_views.move, name="lms_move"),
]
