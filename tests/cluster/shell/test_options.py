"""The parser of options, as the commands of a container use it."""

import pytest

from tests.cluster.runtime.worlds import printed, run_command

TRY_HELP = "Try '{} --help' for more information.\n"


def run_in_debian(script: str) -> str:
    _, containers, _ = run_command("bash", "-c", script, image="debian", until=1)
    return printed(containers)


@pytest.mark.parametrize(
    ("script", "output"),
    [
        ("printf 'a\\nb\\n' | grep --invert-match a", "b\n"),
        ("seq 2 | sort --reverse", "2\n1\n"),
        ("seq 3 | wc --lines", "3\n"),
        ("seq 3 | head --lines 1; seq 3 | tail --lines=1", "1\n3\n"),
        ("seq 3 | sed --quiet --expression=2p", "2\n"),
    ],
)
def test_a_long_option_has_the_effect_of_its_letter(script, output):
    assert run_in_debian(script) == output


@pytest.mark.parametrize(
    ("script", "output"),
    [
        ("seq 3 | grep -ve1", "2\n3\n"),
        ("seq 3 | grep -e 1 --regexp 3", "1\n3\n"),
        ("echo a=b | cut -d= -f2", "b\n"),
        ("echo -v | grep -- -v", "-v\n"),
        ("seq 3 > f; sort f -r | head -1", "3\n"),
        ("seq -2 -1", "-2\n-1\n"),
        ("seq 2 > f; sed -i.bak 1d f; cat f", "2\n"),
        ("timeout 1 echo -n --bogus; echo", "--bogus\n"),
        ("set -euo pipefail; set +e; echo $-", "u\n"),
        ("sleep 5 & kill -HUP $!; wait $!; echo $?", "129\n"),
    ],
)
def test_options_are_told_from_values_and_operands(script, output):
    assert run_in_debian(script) == output


@pytest.mark.parametrize(
    ("line", "option"),
    [
        ("ls -lt", "-t"),
        ("grep --null-data a", "--null-data"),
        ("sort --rev", "--rev"),
        ("find / -mmin 5", "-mmin"),
        ("cat --help", "--help"),
    ],
)
def test_a_real_option_that_is_not_simulated_is_named(line, option):
    program = line.split()[0]

    assert run_in_debian(f"{line}; echo $?") == (
        f"{program}: [simulated] the option {option} is not simulated\n2\n"
    )


@pytest.mark.parametrize(
    ("line", "message"),
    [
        ("ls -lY", "invalid option -- 'Y'"),
        ("ls --sizeable", "unrecognized option '--sizeable'"),
        ("ls --all=3", "option '--all' doesn't allow an argument"),
        ("head -n", "option requires an argument -- 'n'"),
        ("head --lines", "option '--lines' requires an argument"),
    ],
)
def test_a_mistake_is_reported_as_getopt_does(line, message):
    program = line.split()[0]

    assert run_in_debian(line) == f"{program}: {message}\n{TRY_HELP.format(program)}"
