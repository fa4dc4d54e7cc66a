"""The Django app for sharding."""

from django.apps import AppConfig


class ShardingConfig(AppConfig):
    name = "k8sarch.sharding"
    label = "homes"  # the prefix of the tables, which the previous release uses during an upgrade
