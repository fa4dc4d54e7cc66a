"""The URLs of Insights, below those of a class."""

from django.urls import path

from courses.insights import views

urlpatterns = [
    path("", views.overview, name="class"),
    path("insights/questions/ask/", views.ask_again, name="insights_ask"),
    path("insights/<str:subject>/", views.subject_page, name="insights_subject"),
]
