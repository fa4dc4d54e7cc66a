"""`manage.py add_person NAME [--email E] [--instructor]`: create an account and print a link to choose its
password. With `--existing`, it changes an account and prints a new link.
"""

from typing import Any
from urllib.parse import urlsplit

from django.conf import settings
from django.contrib.auth.models import User
from django.core.exceptions import ValidationError
from django.core.management.base import BaseCommand, CommandError, CommandParser

from courses.identity import users


class Command(BaseCommand):
    help = "Create or change an account, and print a link where its owner chooses a password."

    def add_arguments(self, parser: CommandParser) -> None:
        parser.add_argument("name")
        parser.add_argument("--email", default="", help="where password links are sent")
        parser.add_argument("--instructor", action="store_true", help="may create classes")
        parser.add_argument("--existing", action="store_true", help="change the account that has this name")
        parser.add_argument(
            "--address",
            default=settings.PUBLIC_ADDRESS or "http://127.0.0.1:8000",
            help="the address at which users open this site (default: %(default)s)",
        )

    def handle(self, *args: object, name: str, email: str, address: str, **options: Any) -> None:
        if not urlsplit(address).netloc:
            raise CommandError(f"{address!r} is not a full address such as https://school.example")
        try:
            User(username=name, email=email).clean_fields(exclude=["password"])
        except ValidationError as error:
            raise CommandError("; ".join(error.messages)) from error
        is_new = not options["existing"]
        user = build_account(name) if is_new else load_account(name)
        users.save_person(user, email=email, is_instructor=options["instructor"])
        permission = "can create classes" if user.has_perm(users.CREATE_CLASSES) else "cannot create classes"
        self.stdout.write(f"{'New account' if is_new else 'Account'} {user.get_username()}: {permission}.")
        self.stdout.write(f"Choose a password at {address.rstrip('/')}{users.password_url(user)}")
        self.stdout.write("The link works once, for three days.")


def build_account(name: str) -> User:
    """Return an account that is not saved yet. Raises CommandError if the name is taken: people who are
    invited choose their own names, so it may be a learner's."""
    if other := User.objects.filter(username__iexact=name).first():
        raise CommandError(
            f"The account {other.get_username()} has existed since {other.date_joined:%Y-%m-%d} (address: "
            f"{other.email or 'none'}), and may be somebody else's. Nothing was changed. Choose another "
            "name. If the person confirms that they sign in with this one, add --existing."
        )
    return User(username=name)


def load_account(name: str) -> User:
    """Return the account with exactly that name. Raises CommandError."""
    try:
        return User.objects.get(username=name)
    except User.DoesNotExist:
        raise CommandError(f"There is no account {name}. To create it, leave out --existing.") from None
