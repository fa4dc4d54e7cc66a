"""Makes the database refuse new rows of one table, as a full disk would."""

from django.db import connection

# An overflow and a division by zero. A broken constraint would mean something else to the server.
REFUSE = {
    "sqlite": "CREATE TRIGGER refuse BEFORE INSERT ON {} BEGIN SELECT abs(1 << 63); END",
    "postgresql": "ALTER TABLE {} ADD CONSTRAINT refuse CHECK (1 / (id - id) = 0) NOT VALID",
}
ALLOW = {"sqlite": "DROP TRIGGER refuse", "postgresql": "ALTER TABLE {} DROP CONSTRAINT refuse"}


def refuse_rows(table: str) -> None:
    with connection.cursor() as cursor:
        cursor.execute(REFUSE[connection.vendor].format(table))


def allow_rows(table: str) -> None:
    with connection.cursor() as cursor:
        cursor.execute(ALLOW[connection.vendor].format(table))
