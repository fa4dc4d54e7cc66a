"""The URLs of the Overview, below those of a class."""

from django.urls import path

from courses.insights import views

urlpatterns = [
    path("", views.overview, name="class"),
    path("insights/", views.subjects_page, name="insights_subjects"),
    path("insights/questions/ask/", views.ask_again, name="insights_ask"),
    path("insights/<str:subject>/", views.subject_page, name="insights_subject"),
    path("misconceptions/", views.misconceptions_page, name="insights_misconceptions"),
]
