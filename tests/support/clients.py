"""Clients of the server's queues."""

from k8sarch.site.admission import Client, Priority

WRITER = Client(Priority.EXAM, "writer")
MEMBER = Client(Priority.MEMBER, "member")
VISITOR = Client(Priority.VISITOR, "192.0.2.0/24")
OTHER_VISITOR = Client(Priority.VISITOR, "198.51.100.0/24")
THIRD_VISITOR = Client(Priority.VISITOR, "203.0.113.0/24")
