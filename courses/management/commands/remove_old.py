"""`manage.py remove_old [--dry-run] [--only NAME]`: delete data that is older than the operator's settings
allow, and list it.
"""

from typing import Any

from django.core.management.base import BaseCommand, CommandParser

from courses.accounts.retention import RULES


class Command(BaseCommand):
    help = "Remove data older than the settings K8SARCH_KEEP_… allow, and list it. Try --dry-run first."

    def add_arguments(self, parser: CommandParser) -> None:
        names = [rule.name for rule in RULES]
        parser.add_argument("--dry-run", action="store_true", help="only list what would be removed")
        parser.add_argument("--only", choices=names, action="append", help="apply only this rule")

    def handle(self, *args: object, dry_run: bool, only: list[str] | None, **options: Any) -> None:
        # Find everything before removing anything, so that a dry run lists exactly what a real one removes.
        expired_by_rule = [(rule, rule.find_expired()) for rule in RULES if not only or rule.name in only]
        for rule, expired in expired_by_rule:
            for each in expired:
                if not dry_run:
                    each.remove()
                self.stdout.write(f"{rule.name}: {'would remove' if dry_run else 'removed'} {each.message}")
            if not rule.days:
                self.stdout.write(f"{rule.name}: kept for ever")
            elif not expired:
                self.stdout.write(f"{rule.name}: nothing is older than {rule.days} days")
            else:
                ends = "nothing was removed" if dry_run else "gone"
                self.stdout.write(f"{rule.name}: {len(expired)} older than {rule.days} days, {ends}")
