"""The options that each command accepts. Any other is named as not simulated, whether it is real or not.

An option is listed if it has its effect, or if it would change nothing here. A line has the names of
commands, their letters, and their long options. After `=` is the letter that a long one stands for.
"""

TABLE = """
awk: Ffv
base64: dw --decode=d --wrap=w
cat: u
chmod chown chgrp: Rfhrwx --recursive=R
cp mv ln install: LRTadfgimoprs --archive=a --force=f --preserve --recursive=r --symbolic=s
curl: 4AHILOSXbcdefgikmosuvw# --cacert --cert --compressed --connect-timeout --data --data-binary=d \
--data-raw --fail --head --header --include=i --insecure --ipv4 --key --location --max-time \
--no-progress-meter --output --remote-name=O --request --resolve --retry --retry-connrefused --retry-delay \
--show-error=S --silent --user --user-agent=A --verbose=v --write-out
cut: bcdfs --characters=c --delimiter=d --fields=f
date: Idu --date=d --utc
df: Phk --human-readable=h
diff: u --color --unified=u
du: adhksx --human-readable=h --max-depth --summarize=s
free: ghkm
grep egrep fgrep: ABCEFHIPRacehilmnoqrvwx --after-context=A --before-context=B --color --context=C --count=c \
--extended-regexp=E --fixed-strings=F --ignore-case=i --invert-match=v --line-buffered --line-number=n \
--only-matching=o --quiet=q --recursive=r --regexp=e
head: cn --bytes=c --lines=n
hostname: Ifis --fqdn
id: Ggnu
ip: 4abcr
iptables: LSntvw --line-numbers --list --list-rules=S --numeric --table
iptables-save: t --table
ls: 1AadhlpL --all=a --color
md5sum sha1sum sha256sum tac rev: bt
mkdir: mp --parents=p
mktemp: dqt --directory=d
nc netcat ncat: 4Nklnpvwz --listen
nginx: TVcgqstv
pgrep pidof: aflux
ping: 4Wcnw
ps: ACaefopuwx
rm rmdir: Rfr --force=f --recursive=r
scp: CFJPilopqr
sed: Eefinrsu --in-place=i --quiet=n --regexp-extended=E
seq: s
sort: hknrtu --key=k --numeric-sort=n --reverse=r --unique=u
ss netstat: 4alnptu --listening --numeric --processes=p --tcp=t
stat: L
sudo: EHinsu --preserve-env --user
systemctl: alnqt --all --failed --full --lines --no-block --no-pager --now --quiet --state --type
tail: Fcfn --bytes=c --follow=f --lines=n
tar: Ccfmoptvxz --create=c --directory=C --extract=x --file=f --gzip=z --list=t --no-same-owner
tee: a --append=a
touch: am
tr: Ccds --delete=d
uname: amnors --all=a
uniq: cd --count=c
wc: clmw --bytes=c --lines=l --words=w
wget: 4OSTUcqt --header --no-check-certificate --no-verbose --output-document --post-data --quiet=q \
--server-response --spider --timeout --tries=t
xargs: ILPnr --max-args=n --no-run-if-empty=r
"""


def parse_table(table: str) -> dict[str, dict[str, str]]:
    """Return, for each command, its options and the letters that the long ones stand for, or ""."""
    commands: dict[str, dict[str, str]] = {}
    for names, _, listed in (line.partition(": ") for line in table.strip().splitlines()):
        letters, *words = listed.split()
        options = dict.fromkeys(letters, "") | dict(word.partition("=")[::2] for word in words)
        commands |= dict.fromkeys(names.split(), options)
    return commands


KNOWN_OPTIONS = parse_table(TABLE)
