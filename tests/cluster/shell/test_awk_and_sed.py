"""awk and sed print what the real programs print. The expected texts are those of mawk and GNU sed."""

import shlex

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from tests.cluster.runtime.worlds import printed, run_command

TABLE = "NAME READY STATUS AGE\nweb-1 1/1 Running 12\napi-1 0/1 Pending 3\nweb-2 1/1 Running 100\n"
COMMANDS = {
    "awk 'NR > 1 && $3 != \"Running\" { print $1 }'": ("api-1\n"),
    "awk 'NR>1 {s += $4} END {print s, s/(NR-1)}'": ("115 38.3333\n"),
    'awk \'NR>1 {n[$3]++} END {print n["Running"], length(n), ("Failed" in n)}\'': ("2 2 0\n"),
    "awk -F'[ /]' -v OFS=, '$2 != $3 {$1 = toupper($1); print}'": (
        "NAME,READY,STATUS,AGE\nAPI-1,0,1,Pending,3\n"
    ),
    "awk '{printf \"%-6s|%3d|%.1f\\n\", $1, $4, $4 / 8}'": (
        "NAME  |  0|0.0\nweb-1 | 12|1.5\napi-1 |  3|0.4\nweb-2 |100|12.5\n"
    ),
    "awk '!seen[$3]++ {print $(NF-1) \"-\" NR}'": ("STATUS-1\nRunning-2\nPending-3\n"),
    "awk '/web-1/,/api/ {split($2, p, \"/\"); if (p[1]) print 1; else print 0}'": ("1\n0\n"),
    "awk '{gsub(/[0-9]+/, \"<&>\"); print substr($0, 1, 9)} NR == 2 {exit}'": ("NAME READ\nweb-<1> <\n"),
    "awk 'NR == 1 {next} $4 > 20 ? 0 : 1'": ("web-1 1/1 Running 12\napi-1 0/1 Pending 3\n"),
    "awk 'BEGIN {for (i = 1; i < 9; i++) {if (i % 2) continue; x = x i}; print x, -2^2}'": ("2468 -4\n"),
    "awk 'match($1, /-[0-9]/) {print RSTART, RLENGTH}'": ("4 2\n4 2\n4 2\n"),
    "sed -n '/web-1/,/api/p'": ("web-1 1/1 Running 12\napi-1 0/1 Pending 3\n"),
    "sed -e 1d -e 's/ .*//' -e '$a end'": ("web-1\napi-1\nweb-2\nend\n"),
    "sed '2i before' | sed '3,$c rest'": ("NAME READY STATUS AGE\nbefore\nrest\n"),
    "sed ':a;N;$!ba;s/ [^\\n]*\\n/,/g'": ("NAME,web-1,api-1,web-2 1/1 Running 100\n"),
    "sed -n '1!G;h;$p' | sed 's/ .*//'": ("web-2\napi-1\nweb-1\nNAME\n"),
    "sed -n '/api/{n;s/1/X/2;p;q}'": ("web-2 1/X Running 100\n"),
    "sed -n '0,/web/{//!d;y/web/WEB/;=;p}'": ("2\nWEB-1 1/1 Running 12\n"),
    "sed -E 's/x*/-/g;s/(N)(.*)/\\2\\1/;q'": ("--A-M-E- -R-E-A-D-Y- -S-T-A-T-U-S- -A-G-E-N\n"),
    "sed '$!N;P;D' | sed -n '2,+1p'": ("web-1 1/1 Running 12\napi-1 0/1 Pending 3\n"),
}


def output_of(script: str) -> str:
    return printed(run_command("sh", "-c", script, env=(("TABLE", TABLE),), until=600)[1])


@pytest.mark.parametrize("command", COMMANDS)
def test_a_command_prints_what_the_real_one_prints(command):
    assert output_of(f'printf "$TABLE" | {command}') == COMMANDS[command]


def test_variables_and_the_hold_space_survive_an_interruption():
    script = "seq 9000 > f; awk 'BEGIN {print 0} {s += $1} END {print s}' f; sed -n '1h;${x;p}' f f"

    assert output_of(script) == "0\n40504500\n1\n"


def test_what_awk_lacks_is_named():
    assert output_of("awk 'BEGIN {getline}'") == "awk: getline is not simulated\n"


@pytest.mark.parametrize(
    ("command", "error"),
    [
        ("awk 'BEGIN {while (1);}'", "CPU time limit exceeded"),
        ("awk 'BEGIN {x = 1; while (1) x = x x}'", "out of memory"),
        (f"awk 'BEGIN {{print {'(' * 500}1}}'", "nested too deeply"),
        (f"awk 'BEGIN {{print 1{'+1' * 500}}}'", "nested too deeply"),
        ("echo a | sed ':a;H;G;ba'", "CPU time limit exceeded"),
    ],
    ids=lambda text: text[:30],
)
def test_a_program_without_bounds_ends_with_an_error(command, error):
    assert error in output_of(command)


PIECES = {
    "awk": """{ } ( ) [ ] , ; $ x a NF NR FS 1 0 1e999 -1 "%d%c%.3f%s" "" /a*/ = += ++ - ^ % / ? : < ~ ! && in
    if else while for print printf delete exit next break length( substr( split( gsub( match( int( BEGIN END
    {print""",
    "sed": r"; { } 1 0 $ , +1 /a/ // ! s/a*/&/ s/ y/a/ / g 2 a i c d D G h l n N p P q r w x = : b t \ \1",
}


@pytest.mark.parametrize("program", PIECES)
@settings(max_examples=100)
@given(data=st.data())
def test_no_program_raises_an_exception(program, data):
    pieces = data.draw(st.lists(st.sampled_from(PIECES[program].split()), max_size=8))

    output_of(f'printf "$TABLE" | {program} {shlex.quote(" ".join(pieces))}')
