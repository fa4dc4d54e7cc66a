"""Signals about a learner's lesson. All are sent with `owner` and `lesson`."""

from django.dispatch import Signal

lesson_page_wanted = Signal()
"""The page is about to be rendered from the progress. `owner` is None for a new visitor."""

lesson_cluster_wanted = Signal()
"""A page is about to open the cluster, which may not exist yet."""

lesson_cluster_joined = Signal()
"""A page has connected to the cluster, and its task is being judged. Sent in the event loop."""
