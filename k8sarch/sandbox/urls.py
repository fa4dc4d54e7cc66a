"""The page URLs of the sandboxes."""

from django.urls import path

from k8sarch.sandbox.web import drawing_views, embeds, import_views, moment_views, report_views, views

REPORT = "sandboxes/<uuid:sandbox_id>/report/<int:branch_id>-<int:commands>-<int:at>/"

app_name = "sandbox"
urlpatterns = [
    path("sandbox/", views.open_latest, name="latest"),
    path("sandboxes/", views.mine, name="mine"),
    path("sandboxes/<uuid:sandbox_id>/", views.show, name="show"),
    path("sandboxes/bring/", moment_views.upload_tape, name="bring"),
    path("sandboxes/playing/<uuid:play_id>/", moment_views.playing, name="playing"),
    path("sandboxes/<uuid:sandbox_id>/tape/", moment_views.sandbox_tape, name="tape"),
    path("sandboxes/<uuid:sandbox_id>/graph/", drawing_views.graph, name="graph"),
    path("sandboxes/<uuid:sandbox_id>/delete/", views.delete, name="delete"),
    path("sandboxes/<uuid:sandbox_id>/start-over/", views.start_over, name="start_over"),
    path("sandboxes/import/", import_views.preview, name="import"),
    path("sandboxes/import/create/", import_views.create, name="import_create"),
    path("sandboxes/<uuid:sandbox_id>/report/", report_views.ask, name="ask_report"),
    path(REPORT, report_views.show, name="report"),
    path(f"{REPORT}file/", report_views.download, name="report_file"),
    path(f"{REPORT}watch/", report_views.watch, name="report_watch"),
    path("moments/<str:token>/", moment_views.show, name="moment"),
    path("moments/<str:token>/embed/", embeds.embed, name="moment_embed"),
    path("moments/<str:token>/embed/live/", embeds.embed, {"is_live": True}, name="moment_live"),
    path("moments/<str:token>/embed/recording/", embeds.recording, name="moment_recording"),
    path("moments/<str:token>/tape/", moment_views.tape, name="moment_tape"),
    path("moments/<str:token>/picture/", moment_views.picture, name="moment_picture"),
    path("moments/<str:token>/continue/", moment_views.continue_from, name="moment_continue"),
    path("moments/<str:token>/play/", moment_views.play, name="moment_play"),
    path("moments/<uuid:moment_id>/delete/", moment_views.delete, name="moment_delete"),
]
