"""The URLs of the exams of a class."""

from django.urls import path

from courses.exams import evidence_views, views

EXAMS = "teach/classes/<int:class_id>/exams/"
EXAM = f"{EXAMS}<int:assignment_id>/"

urlpatterns = [
    path("exams/<int:assignment_id>/", views.entrance, name="class_exam"),
    path(f"{EXAMS}new/", views.edit, name="exam_new"),
    path(f"{EXAMS}playing/<uuid:play_id>/", evidence_views.replay_progress, name="exam_replay_progress"),
    path(EXAM, views.results, name="exam_results"),
    path(f"{EXAM}edit/", views.edit, name="exam_edit"),
    path(f"{EXAM}sittings/", views.group_sittings, name="exam_sittings"),
    path(f"{EXAM}act/", views.act, name="exam_act"),
    path(f"{EXAM}members/<int:member_id>/", evidence_views.evidence, name="exam_evidence"),
    path(f"{EXAM}tapes/<int:submission_id>/", evidence_views.replay, name="exam_replay"),
    path(f"{EXAM}tapes/<int:submission_id>/file/", evidence_views.tape, name="exam_tape"),
]
