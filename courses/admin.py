"""Admin pages for the operator. A learner's progress is read-only: only `learning/progress.py` writes it."""

# Django's admin classes are generic only in the stubs, so they cannot be subscripted here.
# mypy: allow-any-generics

from allauth.account.models import EmailAddress
from allauth.socialaccount.models import SocialAccount, SocialApp, SocialToken
from django.contrib import admin
from django.http import HttpRequest

from courses.models import (
    ChainAttempt,
    Classroom,
    Learner,
    LessonProgress,
    Mark,
    Membership,
    Prediction,
    QuizAnswer,
    Review,
    TaskPass,
)

admin.site.unregister([EmailAddress, SocialAccount, SocialApp, SocialToken])


@admin.register(SocialAccount)
class IdentityAdmin(admin.ModelAdmin):
    """An identity at a provider. The operator can move it to another account."""

    list_display = ("user", "provider", "uid", "last_login")
    fields = ("user", "provider", "uid")
    raw_id_fields = ("user",)
    search_fields = ("user__username", "uid")


class MembershipInline(admin.TabularInline):
    """The members of a class. They are read-only here."""

    model = Membership
    extra = 0
    fields = ("nickname", "joined_at")
    readonly_fields = ("joined_at",)

    def has_add_permission(self, request: HttpRequest, obj: object = None) -> bool:
        return False


@admin.register(Classroom)
class ClassroomAdmin(admin.ModelAdmin):
    list_display = ("name", "join_code_shown", "is_open", "created_at")
    filter_horizontal = ("instructors",)
    inlines = [MembershipInline]


@admin.register(Learner)
class LearnerAdmin(admin.ModelAdmin):
    list_display = ("nickname", "user", "created_at")
    search_fields = ("nickname",)


@admin.register(LessonProgress, TaskPass, QuizAnswer, Prediction, ChainAttempt, Mark, Review)
class ReadOnlyAdmin(admin.ModelAdmin):
    """What a learner did. It cannot be added or changed here."""

    list_display = ("__str__",)
    list_filter = ("lesson",)

    def has_add_permission(self, request: HttpRequest) -> bool:
        return False

    def has_change_permission(self, request: HttpRequest, obj: object = None) -> bool:
        return False
