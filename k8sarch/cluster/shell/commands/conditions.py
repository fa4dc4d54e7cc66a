"""test, [ and [[.

Source: POSIX.1-2017, test; bash(1), Conditional Expressions.
"""

from ..call import Call
from ..patterns import BadPattern, compile_regex, matches, search

UNARY = (
    "-a", "-e", "-f", "-d", "-s", "-r", "-w", "-x", "-L", "-h", "-p", "-S", "-z", "-n", "-t", "-b", "-c",
    "-v",
)  # fmt: skip
BINARY = ("=", "==", "!=", "<", ">", "=~", "-eq", "-ne", "-lt", "-le", "-gt", "-ge", "-nt", "-ot", "-ef")


class Condition:
    """Reads the words of a condition from the position `at`."""

    def __init__(self, call: Call, words: list[str], is_double: bool) -> None:
        self.call = call
        self.words = words
        self.at = 0
        self.is_double = is_double

    def next(self, ahead: int = 0) -> str:
        """Return the next word, or the one `ahead` of it, without reading it; empty at the end."""
        place = self.at + ahead
        return self.words[place] if place < len(self.words) else ""

    def either(self) -> bool:
        """Read conditions that are connected with -o or ||."""
        result = self.both()
        while self.next() in ("-o", "||"):
            self.at += 1
            result = self.both() or result
        return result

    def both(self) -> bool:
        """Read conditions that are connected with -a or &&."""
        result = self.single()
        while self.next() in ("-a", "&&"):
            self.at += 1
            result = self.single() and result
        return result

    def single(self) -> bool:
        """Read one condition."""
        is_inverted = False
        while self.next() == "!" and self.at < len(self.words) - 1:
            self.at += 1
            is_inverted = not is_inverted
        if self.next(1) in BINARY and self.at + 2 < len(self.words):
            left, operator, right = self.words[self.at : self.at + 3]
            self.at += 3
            return self.compare(left, operator, right) != is_inverted
        if self.next() in UNARY and self.at + 1 < len(self.words):
            operator, word = self.words[self.at : self.at + 2]
            self.at += 2
            return self.check(operator, word) != is_inverted
        word = self.next()
        self.at += 1
        return bool(word) != is_inverted

    def compare(self, left: str, operator: str, right: str) -> bool:
        """Compare two texts or numbers."""
        if operator in ("=", "=="):
            return matches(right, left) if self.is_double else left == right
        if operator == "!=":
            return not (matches(right, left) if self.is_double else left == right)
        if operator == "=~":
            found = search(compile_regex(right), left)
            if found is None:
                return False
            groups = [left[found.get(2 * group, 0) : found.get(2 * group + 1, 0)] for group in range(10)]
            self.call.task.assign_items("BASH_REMATCH", groups)
            return True
        if operator in ("<", ">"):
            return (left < right) == (operator == "<") and left != right
        if operator in ("-nt", "-ot", "-ef"):
            return operator == "-ef" and self.call.path(left) == self.call.path(right)
        for word in (left, right):
            if not word.strip().lstrip("+-").isdecimal() or len(word) > 30:
                raise ValueError(f"{word}: bad number" if word else "bad number")
        first, second = int(left), int(right)
        return {
            "-eq": first == second,
            "-ne": first != second,
            "-lt": first < second,
            "-le": first <= second,
            "-gt": first > second,
            "-ge": first >= second,
        }[operator]

    def check(self, operator: str, word: str) -> bool:
        """Check one text or file."""
        if operator in ("-z", "-n"):
            return (word == "") == (operator == "-z")
        if operator == "-v":
            return word in self.call.task.variables
        files, path = self.call.files, self.call.path(word)
        if operator == "-f":
            return files.is_file(path)
        if operator == "-d":
            return files.is_directory(path)
        if operator == "-s":
            return files.is_file(path) and files.read(path) != ""
        return operator in ("-a", "-e", "-r", "-w", "-x") and files.exists(path)


def test(call: Call) -> int:
    """test and ["""
    words = list(call.arguments)
    if call.name == "[":
        if words[-1:] != ["]"]:
            return call.print_error("missing ]", 2)
        words.pop()
    return decide(call, Condition(call, words, False))


def double_test(call: Call) -> int:
    """[["""
    return decide(call, Condition(call, call.arguments[:-1], True))


def decide(call: Call, condition: Condition) -> int:
    """Return 0 if the condition is true, 1 if it is false, and 2 if it is wrong."""
    if not condition.words:
        return 1
    try:
        result = condition.either()
    except (ValueError, BadPattern) as fault:
        return call.print_error(str(fault), 2)
    if condition.at < len(condition.words):
        return call.print_error(f"{condition.next()}: unknown operand", 2)
    return int(not result)
