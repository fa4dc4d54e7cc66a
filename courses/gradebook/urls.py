"""The URLs of grades."""

from django.urls import path

from courses.gradebook import grade_views as views

BOOK = "teach/classes/<int:class_id>/gradebook"

urlpatterns = [
    path(f"{BOOK}/", views.gradebook, name="gradebook"),
    path(f"{BOOK}.csv", views.gradebook_file, {"kind": "csv"}, name="gradebook_csv"),
    path(f"{BOOK}.xlsx", views.gradebook_file, {"kind": "xlsx"}, name="gradebook_xlsx"),
    path(f"{BOOK}-details.csv", views.gradebook_file, {"kind": "details"}, name="gradebook_details"),
    path(f"{BOOK}/change/", views.change_score, name="change_score"),
    path(f"{BOOK}/comments/", views.add_comment, name="add_comment"),
    path(f"{BOOK}/comments/<int:comment_id>/delete/", views.delete_comment, name="delete_comment"),
    path(f"{BOOK}/weights/", views.set_weights, name="grade_weights"),
    path(f"{BOOK}/retry/", views.retry_deliveries, name="retry_deliveries"),
    path("grades/", views.my_grades, name="my_grades"),
]
