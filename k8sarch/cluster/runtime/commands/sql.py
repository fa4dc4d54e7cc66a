"""mysql and psql: they reach a server, give their password, and ask for very little.

Simplified: there are no tables. Only the names of the databases and constants can be selected.
Source: the images mysql, mariadb and postgres (variables), and what their clients print without a terminal.
"""

import re

from ...kernel.cost import charge
from ...shell.call import MARK, Call
from ...shell.dialects import GETOPT, Dialect
from ...shell.options import Programs
from .container import get_container

CONSTANT = re.compile(r"select\s+('[^']*'|-?\d+)\s*$", re.IGNORECASE)
MARIADB = Dialect("{program}: unknown option '{option}'", status=2)
MYSQL = MARIADB._replace(unknown="mysql: [ERROR] unknown option '{option}'.")
POSTGRESQL = GETOPT._replace(hint='{program}: hint: Try "{program} --help" for more information.')
MYSQL_OPTIONS = (
    "--host|-h= --user|-u= --port|-P= --execute|-e= --password[=]|-p[=] -A -B|--batch -D|--database= "
    "-f|--force -N|--skip-column-names -r|--raw -s|--silent -S|--socket= -t|--table -v|--verbose -w|--wait "
    "--connect-timeout= --default-character-set= --protocol= --skip-ssl --ssl-mode="
)
MYSQL_LACKS = (
    "-#?bCcEGHIiLnoqTUVX abort auto binary bind character column comments compress connect debug default "
    "defaults delimiter enable get histignore html i-am-a-dummy ignore init line local login max named net "
    "no one pager plugin print progress prompt quick reconnect safe sandbox secure select server show sigint "
    "skip ssl tee tls unbuffered vertical xml"
)
SQL = Programs()


@SQL.register("mysql", MYSQL_OPTIONS, lacks=MYSQL_LACKS, dialect=MYSQL)
@SQL.register("mariadb", MYSQL_OPTIONS, lacks=MYSQL_LACKS, dialect=MARIADB)
def mysql(call: Call) -> int:
    """mysql and mariadb"""
    options = call.options
    host, user, port = options.get("host") or "localhost", options.get("user") or "root", options.get("port")
    server = get_container(call).server_at(
        host, int(port) if port and port.isdecimal() and len(port) < 6 else 3306
    )
    if isinstance(server, str):
        problem = f"ERROR 2003 (HY000): Can't connect to MySQL server on '{host}:{port or 3306}' ({server})"
        return refuse(call, problem, 1)
    env, password = (
        dict(server[1].env),
        options.get("password") or call.task.environment().get("MYSQL_PWD") or "",
    )
    names = ("MYSQL_ROOT_PASSWORD", "MARIADB_ROOT_PASSWORD") if user == "root" else ("MYSQL_PASSWORD",)
    expected_password = next((env[name] for name in names if name in env), "")
    if password != expected_password:
        word = "YES" if password else "NO"
        return refuse(
            call,
            f"ERROR 1045 (28000): Access denied for user '{user}'@'{call.host.ip}' (using password: {word})",
            1,
        )
    for query in read_queries(call, options.get("execute")):
        if query.lower() == "show databases":
            configured = [env[name] for name in ("MYSQL_DATABASE", "MARIADB_DATABASE") if name in env]
            databases = ("information_schema", "mysql", "performance_schema", "sys", *configured)
            call.print("".join(f"{name}\n" for name in ("Database", *sorted(databases))))
        elif constant := CONSTANT.match(query):
            text = constant[1].strip("'")
            call.print(f"{text}\n{text}\n")
        else:
            skip(call, query)
    return 0


@SQL.register(
    "psql",
    "--host|-h= --port|-p= --username|-U= --command|-c= -d|--dbname= -f|--file= -1 -A|--no-align "
    "-X|--no-psqlrc -a|--echo-all -b|--echo-errors -e|--echo-queries -q|--quiet -t|--tuples-only "
    "-w|--no-password -W|--password -x|--expanded -v|--set|--variable= -F|--field-separator= -P|--pset=",
    lacks="-0?EHLlnoRSsTVz csv echo-hidden field-separator-zero html list log-file no-readline output record "
    "single table-attr",
    dialect=POSTGRESQL,
)
def psql(call: Call) -> int:
    """psql"""
    options = call.options
    host, port = options.get("host", ""), options.get("port")
    server = get_container(call).server_at(
        host or "localhost", int(port) if port and port.isdecimal() and len(port) < 6 else 5432
    )
    if isinstance(server, str):
        where = f'server at "{host or "localhost"}", port {port or 5432}'
        return refuse(call, f"psql: error: connection to {where} failed: {server}", 2)
    expected_password = dict(server[1].env).get("POSTGRES_PASSWORD", "")
    is_trusted = host in ("", "localhost") or host.startswith("127.")
    if not is_trusted and call.task.environment().get("PGPASSWORD", "") != expected_password:
        user = options.get("username") or "root"
        return refuse(call, f'psql: error: FATAL:  password authentication failed for user "{user}"', 2)
    for query in read_queries(call, options.get("command")):
        if constant := CONSTANT.match(query):
            text = constant[1].strip("'")
            call.print(f" ?column? \n----------\n {text:>8}\n(1 row)\n\n")
        else:
            skip(call, query)
    return 0


def read_queries(call: Call, text: str | None) -> list[str]:
    """The queries in an option, or else in the input."""
    text = call.read() if text is None else text
    charge(3 * text.count(";") + len(text) // 20)
    return [query.strip() for query in text.split(";") if query.strip()]


def skip(call: Call, query: str) -> None:
    """Say that a query is not executed."""
    call.tasks.write(call.task, 2, f"{MARK} This database has no tables, so it ignores: {query[:80]}\n")


def refuse(call: Call, text: str, status: int) -> int:
    """Print an error as it is."""
    call.tasks.write(call.task, 2, f"{text}\n")
    return status
