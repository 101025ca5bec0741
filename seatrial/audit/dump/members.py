"""Read a list of etcd's members, in a format of ``etcdctl member list`` or ``talosctl etcd members``."""

import re
from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Mapping

from attrs import frozen

from seatrial.core.errors import WrongUsage
from seatrial.manifests.documents import Source, name_of, parse_documents, read_source
from seatrial.manifests.fields import Fields

_REMEDY = "create it with etcdctl member list -w json, or talosctl etcd members"
_HOST = re.compile(r"://(?:[^/@,\s]*@)?(?:\[([^]]+)\]|([^:/,\s]+))")
_ID = re.compile(r"[0-9a-f]{1,16}")
_ASCII_BORDERS = str.maketrans("│─┌┬┐├┼┤└┴┘", "|-+++++++++")
"""Newer releases of etcdctl draw their tables with these characters."""

_TALOS_HEADER = re.compile(
    r"(?P<node>NODE\s+)?ID\s+HOSTNAME\s+PEER\sURLS\s+CLIENT\sURLS(?P<learner>\s+LEARNER)?"
)
_TALOS_ROW = rf"(?P<id>{_ID.pattern})\s+(?:(?P<name>[^\s/]+)\s+)?(?P<urls>\w+://\S+(?:\s+\w+://\S+)?)"
"""A member that has never started has neither a name nor client URLs."""

_HEAD_CHARACTERS = 4096
_OBJECT_KEY = re.compile(r'\b(?:apiVersion|kind|metadata)(?:":|:\s)')
_JSON_LIST = re.compile(r'^\s*\{(?:[^{}]|\{[^{}]*\})*"members"\s*:', re.MULTILINE)
_ETCD_KEY = re.compile(r'"(?:peerURLs|clientURLs|isLearner)"|"header"\s*:\s*\{\s*"cluster_id"')
_TEXT_LIST = re.compile(
    rf"""^[ \t|]*{_ID.pattern}[ \t]*[,|][ \t]*(?:un)?started\b  # a row of etcdctl
    | \bID\b.*\bPEER\s(?:ADDRS|URLS)\b  # the header of a table
    | ^\W*{_ID.pattern}\W+(?:un)?started\W.*://\S+:\d  # such a row from a spreadsheet
    | ^"PeerURL"\ :\ | ^{_ID.pattern}(?:\[unstarted\])?:\ .*\bpeerURLs=  # formats that are refused
    """,
    re.MULTILINE | re.VERBOSE,
)

FENCE = re.compile(r"^[ \t]*(?:```|~~~)", re.MULTILINE)
_PARAGRAPH = re.compile(r"(?:^[ \t]*(?!```|~~~|#|.*\b(?:etcdctl|talosctl) )\S.*\n?)+", re.MULTILINE)
"""Consecutive lines without a blank one, a fence, a heading or the command that printed a list."""


@frozen
class Member:
    """An etcd member. One that has never started has no name of its own, and is named by its id."""

    name: str
    hosts: frozenset[str]
    is_learner: bool
    is_started: bool


def is_member_list(text: str) -> bool:
    """Return whether a text is meant as a member list, even if it is damaged."""
    head = text[:_HEAD_CHARACTERS]
    if _OBJECT_KEY.search(head):
        return False  # a Kubernetes object may quote one
    return bool((_ETCD_KEY.search(head) and _JSON_LIST.search(head)) or _TEXT_LIST.search(head))


def is_whole_member_list(text: str) -> bool:
    """Return whether a text is a member list and nothing else."""
    try:
        return is_member_list(text) and bool(_parse(text, ""))
    except WrongUsage:
        return False


def quoted_lists(text: str, file: str) -> dict[str, str]:
    """Return the paragraphs and code blocks of a document that are meant as member lists, by FILE:LINE."""
    text, lists = "\n".join(text.splitlines()), {}
    for paragraph in _PARAGRAPH.finditer(text):
        if is_member_list(paragraph[0]):
            line = text.count("\n", 0, paragraph.start()) + 1
            lists[f"{file}:{line}"] = paragraph[0]
    return lists


def lists_any(text: str, names: Collection[str]) -> bool:
    """Return whether a text is a whole member list in which a member has one of the names."""
    try:
        return any(member.name in names for member in _parse(text, ""))
    except WrongUsage:
        return False


def read_members(source: Source) -> tuple[Member, ...]:
    """Read a member list. Raises WrongUsage if it is anything else."""
    try:
        text = read_source(source)
    except WrongUsage as error:
        raise WrongUsage(f"{error}; {_REMEDY}") from error
    return _parse(text, name_of(source))


def agreed_members(texts: Mapping[str, str]) -> tuple[Member, ...] | None:
    """Return the members in some member lists, given by file name, or None if there is no list.

    Raises WrongUsage if a list is damaged, or if two differ.
    """
    lists = {file: _parse(text, file) for file, text in texts.items()}
    return _agreed(lists, "name the right one in --etcd-members") if lists else None


def _agreed(lists: Mapping[str, Iterable[Member]], remedy: str) -> tuple[Member, ...]:
    (first, members), *others = lists.items()
    for other, other_members in others:
        if Counter(other_members) != Counter(members):
            raise WrongUsage(f"{first} and {other} list different etcd members; {remedy}")
    return tuple(members)


def _parse(text: str, file: str) -> tuple[Member, ...]:
    text = text.strip()
    if text.startswith(("{", "[")):
        members = tuple(_from_json(text, file))
    elif header := _TALOS_HEADER.match(text):
        members = _from_talos(text, file, header)
    else:
        members = tuple(_from_text(text.translate(_ASCII_BORDERS), file))
    if all(member.is_learner for member in members):
        raise WrongUsage(f"{file} lists no voting etcd members; {_REMEDY}")
    return members


def _from_json(text: str, file: str) -> Iterable[Member]:
    listing, *more = parse_documents(text, file)
    if more or not isinstance(listing, dict):
        # Unlike the member list, `endpoint status` omits the members that did not answer.
        raise WrongUsage(f"{file} is not a member list, which alone gives the size of the quorum; {_REMEDY}")
    for entry in Fields(listing, f"{file}: ").objects("members"):
        number = entry.text("ID")
        urls = " ".join(entry.texts("peerURLs") + entry.texts("clientURLs"))
        identity = f"{int(number):x}" if number.isdecimal() and len(number) <= 20 else number
        yield _member(identity, entry.text("name"), urls, is_learner=entry.flag("isLearner"))


def _from_text(text: str, file: str) -> Iterable[Member]:
    lines = text.splitlines()
    identities = set[str]()
    if text.startswith("+") and (len(lines) < 5 or lines[-1].strip() != lines[0].strip()):
        raise WrongUsage(f"{file} is a table that was cut short; {_REMEDY}")
    for number, line in enumerate(map(str.strip, lines), start=1):
        cells = [
            cell.strip()
            for cell in (line.strip("|").split("|") if "|" in line else re.split(r",\s|,$", line))
        ]
        if not line.strip("|-: ") or line.startswith("+") or cells[0] == "ID":
            continue
        match cells:
            case [identity, "started" | "unstarted", name, peers, clients, *rest] if (
                _ID.fullmatch(identity) and identity not in identities and rest in ([], ["true"], ["false"])
            ):
                identities.add(identity)
                yield _member(identity, name, f"{peers} {clients}", is_learner=rest == ["true"])
            case _:
                raise _bad_line(file, number)


def _from_talos(text: str, file: str, header: re.Match[str]) -> tuple[Member, ...]:
    """Read the table of ``talosctl etcd members``, which repeats the members for each node that was asked."""
    node = r"(?P<node>\S+)\s+" if header["node"] else "(?P<node>)"
    learner = r"\s+(?P<learner>true|false)" if header["learner"] else "(?P<learner>)"
    answers = defaultdict[str, dict[str, Member]](dict)
    for number, line in enumerate(map(str.strip, text.splitlines()), start=1):
        if row := re.fullmatch(node + _TALOS_ROW + learner, line):
            member = _member(row["id"], row["name"] or "", row["urls"], is_learner=row["learner"] == "true")
            answers[row["node"]][row["id"]] = member
        elif line and not _TALOS_HEADER.fullmatch(line):
            raise _bad_line(file, number)
    lists = {f"{name} in {file}": members.values() for name, members in answers.items()}
    return _agreed(lists, "check etcd's health, and ask one healthy node") if lists else ()


def _bad_line(file: str, number: int) -> WrongUsage:
    return WrongUsage(f"{file} is not an etcd member list (line {number}); {_REMEDY}")


def _member(identity: str, name: str, urls: str, *, is_learner: bool) -> Member:
    hosts = frozenset(bracketed or plain for bracketed, plain in _HOST.findall(urls))
    return Member(name or identity, hosts, is_learner, is_started=bool(name))
