"""The URLs of "Connect kubectl"."""

from django.urls import path

from k8sarch.gateway import views

app_name = "gateway"
urlpatterns = [
    path("sandboxes/<uuid:sandbox_id>/connect/", views.connect, name="connect"),
    path("sandboxes/<uuid:sandbox_id>/disconnect/", views.disconnect, name="disconnect"),
]
