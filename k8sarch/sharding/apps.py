"""The Django app for sharding."""

from django.apps import AppConfig


class ShardingConfig(AppConfig):
    name = "k8sarch.sharding"
