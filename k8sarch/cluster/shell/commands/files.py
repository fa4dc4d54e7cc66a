"""Commands about files."""

import posixpath
from itertools import pairwise
from tarfile import DIRTYPE, HeaderError, TarInfo

from ...kernel.cost import charge
from ...kernel.files import FULL_DISK, FileFault, Files
from ..call import INPUTS_MAX, MARK, Call, NotSimulated, Outcome, Pause, parse_count
from ..dialects import GNU, GNU_OR_USAGE, Dialect
from ..expansion import EXPANSION_CHARS_MAX
from ..options import Programs, Syntax
from ..patterns import matches
from .text import run_in_sequence

DEPTH_MAX = 99
UNITS = {"": 1, "K": 1_024, "M": 1_024**2, "G": 1_024**3, "T": 1_024**4}
DISK_BYTES_PER_SECOND = 500_000_000  # bytes a second
END_OF_ARCHIVE = "\0" * 1_024
MEMBER_COST = 50  # of the header of a file in an archive
BINARY = "\x7fELF\n"  # the content of a program that was copied from an unknown image
FIND = Syntax(
    "-a -and -delete -iname= -maxdepth= -name= -not -o -or -path= -print -size= -type= -xdev",
    lacks="-DHLOP amin anewer atime cmin cnewer ctime daystart depth empty exec execdir executable false fls "
    "follow fprint fprintf fstype gid group ilname inum ipath iregex iwholename links lname ls mindepth mmin "
    "mount mtime newer newermt nogroup noleaf nouser ok okdir perm print0 printf prune quit readable regex "
    "regextype samefile true uid used user wholename writable xtype",
    dialect=Dialect(
        "find: unknown predicate `{word}'",
        no_value="find: missing argument to `{option}'",
        has_clusters=False,
        in_busybox=Dialect("find: unrecognized: {word}", has_clusters=False),
    ),
)
TAR = Syntax(
    "-C|--directory= -c|--create -f|--file= -m|--touch -o -p|--preserve-permissions|--same-permissions "
    "-t|--list -v|--verbose -x|--extract|--get -z|--gzip|--gunzip|--ungzip --no-same-owner",
    lacks="-?AaBbdFGgHhIiJjKkLlMNnOPRrSsTUuVWwXZ absolute acls add after anchored append atime auto "
    "backup block blocking bzip catenate check checkpoint clamp compare compress concatenate confirmation "
    "delay delete dereference diff exclude files force format full group hard hole ignore incremental "
    "index info interactive keep label level listed lzip lzma lzop mode mtime multi new newer no null "
    "numeric occurrence old one overwrite owner pax portability posix preserve quote quoting read record "
    "recursion recursive remove restrict rmt rsh same seek selinux show skip sort sparse starting strip "
    "suffix tape test to totals transform uncompress unlink unquote update usage use utc verbatim verify "
    "volno warning wildcards xattrs xform xz zstd",
    status=64,
)
FILES = Programs()


@FILES.register(
    "ls",
    "-1 -A|--almost-all -a|--all -d|--directory -h|--human-readable -l -L|--dereference -p --color[=]",
    lacks="-BbCcDFfGgHIikmNnoQqRrSsTtUuvwXxZ author block-size classify context dereference dired escape "
    "file-type format full-time group-directories-first hide hyperlink ignore indicator-style inode "
    "kibibytes literal no-group numeric-uid-gid quote-name quoting-style recursive reverse "
    "show-control-chars si size sort tabsize time width zero",
    status=2,
)
def list_files(call: Call) -> int:
    """ls"""
    options, names = call.options, call.operands
    names = names or ["."]
    status = 0
    folders = []
    for name in names:
        path = call.path(name)
        if call.files.is_directory(path) and "d" not in options:
            folders.append(name)
        elif call.files.exists(path):
            call.print(format_entry(call, path, name, options))
        else:
            status = call.print_error(f"{name}: No such file or directory", 1 if call.host.is_busybox else 2)
    for index, name in enumerate(folders):
        path = call.path(name)
        entries = call.files.names(path)
        if "a" not in options and "A" not in options:
            entries = [entry for entry in entries if not entry.startswith(".")]
        elif "a" in options:
            entries = [".", "..", *entries]
        if len(names) > 1:
            call.print(("\n" if index else "") + f"{name}:\n")
        if "l" in options:
            call.print(f"total {4 * len(entries)}\n")
        call.print(
            "".join(format_entry(call, posixpath.join(path, entry), entry, options) for entry in entries)
        )
    return status


def format_entry(call: Call, path: str, name: str, options: dict[str, str]) -> str:
    """Return one line of ls."""
    charge(2)
    if "p" in options and call.files.is_directory(path):
        name += "/"
    if "l" not in options:
        return f"{name}\n"
    charge(12)
    path = posixpath.normpath(path)
    is_folder = call.files.is_directory(path)
    size = 4096 if is_folder else call.files.size(path)
    date = call.host.date(0).strftime("%b %e %H:%M")
    kind, links = ("drwxr-xr-x", 2) if is_folder else ("-rw-r--r--", 1)
    user, group = "root", "root"
    mount, inner_path = call.files.find(path)
    owner = call.host.user.owner
    if mount.path and not mount.is_read_only and owner is not None:  # a volume with an fsGroup
        kind, group = "drwxrwsrwx" if is_folder else kind, str(owner or "root")
        user = str(call.host.user.id or "root") if inner_path != mount.folder else user
    size_text = short_size(size) if "h" in options else size
    return f"{kind}    {links} {user:8} {group:8} {size_text:>9} {date} {name}\n"


@FILES.register("mkdir", "-m|--mode= -p|--parents", lacks="-vZ context verbose")
def make_folders(call: Call) -> int:
    """mkdir"""
    options, names = call.options, call.operands
    for name in names:
        try:
            call.files.make_directory(call.path(name), "p" in options)
        except FileFault as fault:
            return call.print_error(f"can't create directory '{name}': {fault}")
    return 0 if names else call.print_error("missing operand")


@FILES.register("touch", "-a -m", lacks="-cdfhrt date no-create no-dereference reference time")
def touch(call: Call) -> int:
    """touch"""
    for name in call.operands:
        path = call.path(name)
        if not call.files.exists(path):
            try:
                call.files.write(path, "")
            except FileFault as fault:
                return call.print_error(f"{name}: {fault}")
    return 0


@FILES.register(
    "rm",
    "-r|-R|--recursive -f|--force",
    lacks="-dIiv dir interactive no-preserve-root one-file-system preserve-root verbose",
)
@FILES.register("rmdir", lacks="-pv ignore-fail-on-non-empty parents verbose")
@FILES.register("unlink")
def remove(call: Call) -> int:
    """rm and rmdir"""
    options, names = call.options, call.operands
    status = 0
    for name in names:
        path = call.path(name)
        if not call.files.exists(path):
            if "f" not in options:
                status = call.print_error(f"can't remove '{name}': No such file or directory")
        elif call.files.is_directory(path) and "r" not in options and call.name == "rm":
            status = call.print_error(f"'{name}' is a directory")
        elif call.name == "rmdir" and call.files.names(path):
            status = call.print_error(f"'{name}': Directory not empty")
        else:
            try:
                call.files.remove(path)
            except FileFault as fault:
                status = call.print_error(f"can't remove '{name}': {fault}")
    return status


@FILES.register(
    "cp",
    "-r|-R|--recursive -L|--dereference -T|--no-target-directory -a|--archive -d -f|--force -i|--interactive "
    "-p -s|--symbolic-link --preserve[=]",
    lacks="-bHlnPStuvxZ attributes-only backup context copy-contents link no-clobber no-dereference "
    "no-preserve one-file-system parents reflink remove-destination sparse strip-trailing-slashes suffix "
    "target-directory update verbose",
)
@FILES.register(
    "mv",
    "-T|--no-target-directory -f|--force -i|--interactive",
    lacks="-bnStuvZ backup context no-clobber strip-trailing-slashes suffix target-directory update verbose",
)
@FILES.register(
    "ln",
    "-L|--logical -T|--no-target-directory -d|-F|--directory -f|--force -i|--interactive -r|--relative "
    "-s|--symbolic",
    lacks="-bnPStv backup no-dereference physical suffix target-directory verbose",
)
@FILES.register(
    "install",
    "-T|--no-target-directory -d|--directory -g|--group= -m|--mode= -o|--owner= -p|--preserve-timestamps "
    "-s|--strip",
    lacks="-bCcDStvZ backup compare context preserve-context strip-program suffix target-directory verbose",
)
def copy(call: Call) -> Outcome:
    """cp, mv, ln and install. An unknown image has every file that is copied from it. Those in a folder `bin`
    are programs."""
    options, names = call.options, call.operands
    if call.name == "install" and "d" in options:
        return ["mkdir", "-p", *names]
    if len(names) < 2:
        return call.print_error("missing file operand")
    *sources, target = names
    for source in sources:
        path, destination = call.path(source), call.path(target)
        if call.files.is_directory(destination):
            destination = posixpath.join(destination, posixpath.basename(path))
        if not call.files.exists(path):
            if call.host.is_known:
                return call.print_error(f"can't stat '{source}': No such file or directory")
            call.print_error(f"{MARK} The image is not known here. We pretend that it has {source}.")
            call.files.write(destination, BINARY if posixpath.dirname(path).endswith("bin") else "")
            continue
        if call.files.is_directory(path) and call.name == "cp" and not {"r", "a"} & options.keys():
            return call.print_error(f"omitting directory '{source}'")
        if destination == path or destination.startswith(path.rstrip("/") + "/"):
            return call.print_error(f"'{source}' and '{target}' are the same file")
        copy_tree(call.files, path, call.files, destination)
        if call.name == "mv":
            call.files.remove(path)
    return 0


def copy_tree(source: Files, path: str, target: Files, into: str) -> None:
    """Copy a file, or a directory with everything below it."""
    if source.is_file(path):
        size, content = source.size(path), source.read(path)
        if size > len(content.encode(errors="replace")):
            target.enlarge(into, size)
        else:
            target.write(into, content)
        return
    target.make_directory(into, True)
    for name in source.names(path):
        copy_tree(source, posixpath.join(path, name), target, posixpath.join(into, name))


@FILES.register_unparsed("find")
def find(call: Call) -> Outcome:
    """find. Simplified: it ignores parentheses, and an action applies to all matches."""
    arguments = list(call.arguments)
    roots = []
    while arguments and not arguments[0].startswith(("-", "(", "!")):
        roots.append(arguments.pop(0))
    action: list[str] = []
    if "-exec" in arguments:
        at = arguments.index("-exec")
        end = next((n for n in range(at + 2, len(arguments)) if arguments[n] in (";", "+")), 0)
        if not end:
            return call.print_error("-exec requires an argument")
        action, arguments[at : end + 1] = arguments[at + 1 : end], []
    options, _ = FIND.parse(call, arguments)
    deletes = "delete" in options
    prints = "print" in options or not (deletes or action)
    matching = []
    status = 0
    for root in roots or ["."]:
        if not call.files.exists(call.path(root)):
            status = call.print_error(f"{root}: No such file or directory")
            continue
        stack = [(root, 0)]
        for _ in range(2_000):
            if not stack:
                break
            name, depth = stack.pop()
            path = call.path(name)
            is_folder = call.files.is_directory(path)
            if is_found(call, name, is_folder, arguments):
                matching.append(name)
                if prints:
                    call.print(name + "\n")
                if deletes and not is_folder:
                    call.files.remove(path)
            if is_folder and depth < parse_count(options.get("maxdepth", ""), DEPTH_MAX):
                names = call.files.names(path)[::-1]
                charge(len(names) * len(name) // 100)
                stack += [(f"{name.rstrip('/')}/{entry}", depth + 1) for entry in names]
    if not (action and matching):
        return status
    line = " ".join(action)
    if len(matching) * len(line) + line.count("{}") * sum(map(len, matching)) > EXPANSION_CHARS_MAX:
        return call.print_error("argument line too long")
    charge(len(matching) * (4 + 2 * len(action)))
    return run_in_sequence(call, [[word.replace("{}", name) for word in action] for name in matching])


def is_found(call: Call, name: str, is_folder: bool, expression: list[str]) -> bool:
    """Whether a file passes the tests of find, which can be negated, and joined with -o."""
    charge(len(expression) // 4)
    path, passes = call.path(name), True
    for before, (test, value) in zip(["", *expression], pairwise(expression), strict=False):
        is_negated = before in ("!", "-not")
        if test in ("-o", "-or"):
            if passes:
                break
            passes = True
        elif test == "-type":
            passes &= ((value == "d") == is_folder) != is_negated
        elif test in ("-name", "-iname", "-path"):
            passes &= matches(value, name if test == "-path" else posixpath.basename(path)) != is_negated
        elif test == "-size":
            passes &= has_size(4_096 if is_folder else call.files.size(path), value) != is_negated
    return passes


def has_size(size: int, test: str) -> bool:
    """Whether a size passes a test of find, such as +100M. It is rounded up to the unit of the test."""
    unit = {**UNITS, "C": 1}.get(test[-1:].upper(), 512)
    units, wanted = -(-size // unit), parse_count(test[:20].strip("+-bckMG"), 0)
    return {"+": units > wanted, "-": units < wanted}.get(test[:1], units == wanted)


@FILES.register(
    "chmod",
    "-R|--recursive -f|--silent|--quiet -r -w -x",
    lacks="-cstvX changes no-preserve-root preserve-root reference verbose",
)
@FILES.register(
    "chown chgrp",
    "-R|--recursive -f|--silent|--quiet -h|--no-dereference",
    lacks="-cHLPv changes dereference from no-preserve-root preserve-root reference verbose",
)
@FILES.register("sync", "-d|--data -f|--file-system")
@FILES.register(
    "setfacl",
    "-m|--modify= -x|--remove= -b|--remove-all -k|--remove-default -d|--default -n|--no-mask -R|--recursive",
    lacks="-hLMPvX logical mask modify-file physical remove-file restore set test",
    dialect=Dialect("Usage: setfacl [-bkndRLP] {{ -m|-M|-x|-X ... }} file ...", status=2),
)
def change_nothing(call: Call) -> int:
    """chmod, chown and others, whose effect is not simulated"""
    for name in call.operands[1:]:
        if not call.files.exists(call.path(name)):
            return call.print_error(f"{name}: No such file or directory")
    return 0


@FILES.register("stat", "-L|--dereference", lacks="-cft cached file-system format printf terse")
def stat(call: Call) -> int:
    """stat"""
    for name, _ in call.inputs(call.operands):
        call.print(f"  File: {name}\n  Size: {call.files.size(call.path(name))}\n")
    return 0


@FILES.register(
    "realpath",
    "-e|--canonicalize-existing -m|--canonicalize-missing -L|--logical -P|--physical -q|--quiet "
    "-s|--strip|--no-symlinks",
    lacks="-z relative zero",
    dialect=GNU._replace(in_busybox=Dialect("realpath: {word}: No such file or directory")),
)
@FILES.register(
    "readlink",
    "-f|--canonicalize -e|--canonicalize-existing -m|--canonicalize-missing -n|--no-newline -q|--quiet "
    "-s|--silent",
    lacks="-vz verbose zero",
)
def read_link(call: Call) -> int:
    """realpath and readlink"""
    for name in call.operands:
        call.print(call.path(name) + "\n")
    return 0


@FILES.register("pwd", "-L|--logical -P|--physical")
def print_folder(call: Call) -> int:
    """pwd"""
    call.print(call.task.folder + "\n")
    return 0


@FILES.register("mktemp", "-d|--directory -q|--quiet -t", lacks="-pu dry-run suffix tmpdir")
def make_temporary(call: Call) -> int:
    """mktemp"""
    options = call.options
    name = f"/tmp/tmp.{call.tasks.count:06d}"
    if "d" in options:
        call.files.make_directory(name, True)
    else:
        call.files.write(name, "")
    call.print(name + "\n")
    return 0


def parse_size(text: str) -> int | None:
    """Parse a size such as 512, 4K, 10M or 2GiB; None if it is invalid."""
    digits = text.rstrip("iBkKMGT")
    unit = UNITS.get(text[len(digits) :].removesuffix("B").removesuffix("i").upper())
    return int(digits) * unit if digits.isdecimal() and len(digits) < 13 and unit else None


@FILES.register("dd", dialect=GNU_OR_USAGE)
def write_zeros(call: Call) -> Outcome:
    """dd: writes zeros"""
    values = dict(argument.partition("=")[::2] for argument in call.operands)
    size, count = parse_size(values.get("bs", "512")), values.get("count", "1")
    if size is None or not count.isdecimal() or len(count) > 12:
        return call.print_error("invalid number")
    if not values.get("if", "/dev/").startswith("/dev/"):
        raise NotSimulated("reading a file")
    is_endless = "count" not in values and values.get("if", "").startswith("/dev/")
    name, total = values.get("of", "/dev/null"), FULL_DISK if is_endless else size * int(count)
    path = call.path(name)
    if path.startswith("/dev/") and is_endless:
        call.host.allocate(0, 1_000)
        return Pause(None)
    if not path.startswith("/dev/"):
        written = call.memory or 0
        present = call.files.size(path) if call.files.is_file(path) else 0
        if written - present > call.host.free_disk():
            return call.print_error(f"error writing '{name}': No space left on device")
        call.files.enlarge(path, written)
        if written < total:
            step = min(total - written, DISK_BYTES_PER_SECOND)
            return Pause(step * 1_000_000 // DISK_BYTES_PER_SECOND, written + step)
    call.tasks.write(call.task, 2, f"{count}+0 records in\n{count}+0 records out\n{total} bytes copied\n")
    return 0


@FILES.register(
    "fallocate",
    "-l|--length= -o|--offset= -x|--posix -z|--zero-range",
    lacks="-cdhinpVv collapse-range dig-holes insert-range keep-size punch-hole verbose",
)
def allocate_file(call: Call) -> int:
    """fallocate"""
    options, names = call.options, call.operands
    size = parse_size(options.get("l", ""))
    if size is None or not names:
        return call.print_error("no length argument specified" if size is None else "no filename specified")
    if size > call.host.free_disk():
        return call.print_error("fallocate failed: No space left on device")
    call.files.enlarge(call.path(names[0]), size)
    return 0


@FILES.register("truncate", "-s|--size= -c|--no-create", lacks="-or io-blocks reference")
def truncate(call: Call) -> int:
    """truncate: only makes files shorter"""
    options, names = call.options, call.operands
    size = parse_size(options.get("s", ""))
    if size is None or not names:
        return call.print_error("you must specify '--size'" if size is None else "missing file operand")
    for path in map(call.path, names):
        if size > (call.files.size(path) if call.files.is_file(path) else 0):
            return call.print_error("[simulated] It can only shorten a file. Try: fallocate -l SIZE FILE")
        call.files.write(path, (call.files.content(path) or "")[:size])
    return 0


@FILES.register(
    "df",
    "-P|--portability -h|--human-readable -k",
    lacks="-aBHilTtvx all block-size exclude-type inodes local no-sync output print-type si sync total type",
)
def print_free_space(call: Call) -> int:
    """df: the disk of the machine"""
    free = max(call.host.free_disk(), 0)
    sizes = [FULL_DISK, FULL_DISK - free, free]
    is_short = "h" in call.options
    size_texts = [short_size(size) if is_short else str(size // 1_024) for size in sizes]
    share = -(-100 * sizes[1] // FULL_DISK)
    head = ("Filesystem", "Size" if is_short else "1K-blocks", "Used", "Available", "Use%", "Mounted on")
    for row in (head, ("overlay" if call.host.log else "/dev/sda1", *size_texts, f"{share}%", "/")):
        call.print("{:20} {:>10} {:>9} {:>9} {:>4} {}\n".format(*row))
    return 0


@FILES.register(
    "du",
    "-a|--all -d|--max-depth= -h|--human-readable -k -s|--summarize -x|--one-file-system",
    lacks="-0BbcDHLlmPStX apparent-size block-size bytes count-links dereference exclude files0-from inodes "
    "no-dereference null separate-dirs si threshold time total",
)
def print_used_space(call: Call) -> int:
    """du"""
    options, names = call.options, call.operands
    status = 0
    for name in names or ["."]:
        if call.files.exists(call.path(name)):
            count_blocks(call, name, options)
        else:
            status = call.print_error(f"{name}: No such file or directory")
    return status


def count_blocks(call: Call, name: str, options: dict[str, str], depth: int = 0) -> int:
    """Return the space of a file or a tree, in blocks of 4 KiB. Print it, and that of the folders in it."""
    path, blocks = call.path(name), 1
    is_folder = call.files.is_directory(path)
    if is_folder:
        blocks += sum(
            count_blocks(call, f"{name.rstrip('/')}/{entry}", options, depth + 1)
            for entry in call.files.names(path)
        )
    else:
        blocks = -(-call.files.size(path) // 4_096)
    max_depth = 0 if "s" in options else parse_count(options.get("d", ""), DEPTH_MAX)
    if not depth or (depth <= max_depth and (is_folder or "a" in options)):
        call.print(f"{short_size(4_096 * blocks) if 'h' in options else 4 * blocks}\t{name}\n")
    return blocks


def short_size(size: int) -> str:
    """Format a size as `-h` does: 4.0K, 12M, 1.5G. It is rounded up."""
    for letter, unit in reversed(UNITS.items()):
        if letter and size >= unit:
            tenths = -(-10 * size // unit)
            return f"{tenths / 10:.1f}{letter}" if tenths < 100 else f"{-(-size // unit)}{letter}"
    return str(size)


@FILES.register_unparsed("tar")
def archive(call: Call) -> int:
    """tar: c, x and t, without compression; `kubectl cp` needs it"""
    arguments = list(call.arguments)
    if arguments and not arguments[0].startswith("-"):
        arguments[0] = f"-{arguments[0]}"
    options, names = TAR.parse(call, arguments)
    folder = call.path(options.get("C", "."))
    file = options.get("f", "-")
    is_short, missing = call.host.is_busybox, "No such file or directory"
    if not call.files.is_directory(folder):
        if is_short:
            return call.print_error(f"can't change directory to '{options['C']}': {missing}")
        call.print_error(f"{options['C']}: Cannot open: {missing}")
        return call.print_error("Error is not recoverable: exiting now", 2)
    if "c" in options:
        text = ""
        for name in names:
            path = posixpath.normpath(posixpath.join(folder, name))
            if not call.files.exists(path):
                call.print_error(f"{name}: {'' if is_short else 'Cannot stat: '}{missing}")
                if is_short:
                    return call.print_error("error exit delayed from previous errors")
                return call.print_error("Exiting with failure status due to previous errors", 2)
            text += pack_tar(call.files, path, name.lstrip("/"))
            if len(text) > INPUTS_MAX:
                return call.print_error("write error: No space left on device")
        if any(name.startswith("/") for name in names):
            message = "removing leading '/'" if is_short else "Removing leading `/'"
            call.print_error(f"{message} from member names")
        text += END_OF_ARCHIVE
        if file == "-":
            call.print(text)
        else:
            call.files.write(call.path(file), text)
        return 0
    text = call.read() if file == "-" else call.files.read(call.path(file))
    try:
        members = unpack_tar(text)
    except HeaderError:
        return call.print_error("invalid tar magic")
    for name, content in members:
        path = posixpath.normpath(posixpath.join(folder, name))
        if "t" in options or "v" in options:
            call.print(f"{name}\n")
        if "x" in options and content is None:
            call.files.make_directory(path, True)
        elif "x" in options and content is not None:
            call.files.make_directory(posixpath.dirname(path), True)
            call.files.write(path, content)
    return 0


def pack_tar(files: Files, path: str, name: str) -> str:
    """Return a file or a tree as the members of an archive."""
    charge(MEMBER_COST + len(name) // 10)
    member = TarInfo(name)
    if files.is_directory(path):
        member.type = DIRTYPE
        inner = [(posixpath.join(path, entry), posixpath.join(name, entry)) for entry in files.names(path)]
        return member.tobuf().decode("latin-1") + "".join(pack_tar(files, *pair) for pair in inner)
    content = files.read(path).encode(errors="replace")
    member.size = len(content)
    padding = "\0" * (-len(content) % 512)
    return member.tobuf().decode("latin-1") + content.decode(errors="replace") + padding


def unpack_tar(archive: str) -> list[tuple[str, str | None]]:
    """Return the names and contents in an archive. The content of a directory is None. Raises HeaderError."""
    content, members, at = archive.encode(errors="replace"), [], 0
    while content[at : at + 1] not in (b"", b"\0"):
        charge(MEMBER_COST)
        member = TarInfo.frombuf(content[at : at + 512], "utf-8", "replace")
        at += 512
        if member.isdir() or member.isreg():
            text = content[at : at + member.size].decode(errors="replace")
            members.append((member.name, None if member.isdir() else text))
        at += (max(member.size, 0) + 511) // 512 * 512
    return members
