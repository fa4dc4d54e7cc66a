"""The WebSocket URLs of lessons and classes."""

from django.urls import path

from courses.classroom.class_bar.consumers import ClassBarConsumer
from courses.classroom.console.consumers import ConsoleConsumer
from courses.classroom.lectures.consumers import FollowerConsumer, PresenterConsumer, SlideConsumer
from courses.classroom.projector.consumers import ProjectorConsumer
from courses.learning.consumers import LessonConsumer
from courses.practice.consumers import ExerciseConsumer

LECTURE = "ws/classes/<int:class_id>/lectures/<int:lecture_id>/"

websocket_urlpatterns = [
    path("ws/lessons/<slug:module>/<slug:slug>/", LessonConsumer.as_asgi()),
    path("ws/practice/tasks/<slug:exercise>/", ExerciseConsumer.as_asgi()),
    path("ws/class/", ClassBarConsumer.as_asgi()),
    path("ws/classes/<int:class_id>/", ConsoleConsumer.as_asgi()),
    path("ws/classes/<int:class_id>/projector/", ProjectorConsumer.as_asgi()),
    path(f"{LECTURE}slides/", SlideConsumer.as_asgi()),
    path(f"{LECTURE}cluster/", FollowerConsumer.as_asgi()),
    path(f"{LECTURE}console/", PresenterConsumer.as_asgi()),
]
