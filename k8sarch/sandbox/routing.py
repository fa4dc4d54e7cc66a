"""The WebSocket URLs of the sandboxes."""

from django.urls import path

from k8sarch.sandbox.web.consumers import (
    ComponentConsumer,
    HomeConsumer,
    LatestSandboxConsumer,
    SandboxConsumer,
)
from k8sarch.sandbox.web.embeds import EmbedConsumer

websocket_urlpatterns = [
    path("ws/home/", HomeConsumer.as_asgi()),
    path("ws/home/<slug:component>/", ComponentConsumer.as_asgi()),
    path("ws/sandbox/", LatestSandboxConsumer.as_asgi()),
    path("ws/sandboxes/<uuid:sandbox_id>/", SandboxConsumer.as_asgi()),
    path("ws/embeds/<uuid:visit>/<str:token>/", EmbedConsumer.as_asgi()),
]
