"""Read the output of ``etcdctl member list``: JSON, a table, or the default comma-separated lines."""

import re
from collections.abc import Iterable

from attrs import frozen

from seatrial.audit.dump.documents import Source, name_of, parse_documents, read_source
from seatrial.audit.dump.fields import Fields
from seatrial.core.errors import WrongUsage

_REMEDY = "create it with etcdctl member list -w json"
_HOST = re.compile(r"://(?:[^/@,\s]*@)?(?:\[([^]]+)\]|([^:/,\s]+))")
_ID = re.compile(r"[0-9a-f]{1,16}")


@frozen
class Member:
    """An etcd member. One that has never started has no name of its own, and is named by its id."""

    name: str
    hosts: frozenset[str]
    is_learner: bool
    is_started: bool


def read_members(source: Source) -> tuple[Member, ...]:
    """Read a member list. Raises WrongUsage if it is anything else."""
    file = name_of(source)
    try:
        text = read_source(source).strip()
    except WrongUsage as error:
        raise WrongUsage(f"{error}; {_REMEDY}") from error
    members = tuple((_from_json if text.startswith(("{", "[")) else _from_text)(text, file))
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
        if not line or line.startswith("+") or cells[0] == "ID":
            continue
        match cells:
            case [identity, "started" | "unstarted", name, peers, clients, *rest] if (
                _ID.fullmatch(identity) and identity not in identities and rest in ([], ["true"], ["false"])
            ):
                identities.add(identity)
                yield _member(identity, name, f"{peers} {clients}", is_learner=rest == ["true"])
            case _:
                raise WrongUsage(f"{file} is not an etcd member list (line {number}); {_REMEDY}")


def _member(identity: str, name: str, urls: str, *, is_learner: bool) -> Member:
    hosts = frozenset(bracketed or plain for bracketed, plain in _HOST.findall(urls))
    return Member(name or identity, hosts, is_learner, is_started=bool(name))
