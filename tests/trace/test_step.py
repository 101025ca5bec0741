"""The field changes and sent messages recorded for each step of a trace."""

import pytest
from attrs import evolve, field, frozen

from seatrial.checker.trace.step import FieldChange, changes, steps_of
from seatrial.scenarios.raft.scenarios import RAFT


@frozen
class Disk:
    term: int = 0
    log: tuple[str, ...] = ()


@frozen
class Memory:
    role: str = "follower"
    votes: frozenset[str] = frozenset()

    def __str__(self) -> str:
        return f"a {self.role}"


@frozen
class Server:
    disk: Disk = Disk()
    memory: Memory | None = Memory()
    note: str = field(default="", eq=False)


@frozen
class Other:
    disk: Disk = Disk()


def diff(before: object, after: object) -> list[tuple[str, str, str]]:
    """Return n1's changes as (field, before, after) tuples."""
    result = changes("n1", before, after)
    assert {change.process for change in result} <= {"n1"}
    return [(change.field, change.before, change.after) for change in result]


def test_change_records_process_field_and_values() -> None:
    assert changes("n1", Disk(), Disk(term=1)) == (FieldChange("n1", "term", "0", "1"),)


def test_equal_values_have_no_changes() -> None:
    assert diff(Server(), Server()) == []


def test_nested_fields_have_dotted_names() -> None:
    after = Server(Disk(term=1), Memory(role="leader"))
    assert diff(Server(), after) == [("disk.term", "0", "1"), ("memory.role", "follower", "leader")]


def test_changes_are_in_field_order() -> None:
    assert [name for name, _, _ in diff(Disk(), Disk(2, ("a",)))] == ["term", "log"]


def test_added_or_removed_record_is_shown_with_str() -> None:
    crashed = Server(memory=None)
    assert diff(Server(), crashed) == [("memory", "a follower", "none")]
    assert diff(crashed, Server()) == [("memory", "none", "a follower")]


@frozen
class Member:
    id: str
    disk: Disk = Disk()
    is_up: bool = True
    memory: Memory | None = None


@frozen
class Group:
    members: tuple[Member, ...]


def test_top_level_list_is_compared_by_member() -> None:
    before, after = (Member("a"), Member("b")), (Member("a"), Member("b", Disk(term=1)))
    assert diff(before, after) == [("[b].disk.term", "0", "1")]


@pytest.mark.parametrize("ids", ["ab", "acb", "aab", "xyz"])
def test_list_is_shown_in_full_when_its_ids_change(ids: str) -> None:
    """Adding, removing, reordering or duplicating ids disables the comparison by member."""
    before, after = Group(tuple(map(Member, "abc"))), Group(tuple(map(Member, ids)))
    ((name, _, shown),) = diff(before, after)
    assert (name, shown.count("Member")) == ("members", len(ids))


def test_booleans_are_shown_as_yes_and_no() -> None:
    assert diff((True,), (False,)) == [("", "[yes]", "[no]")]


def test_field_excluded_from_equality_is_ignored() -> None:
    assert diff(Server(note="a"), Server(Disk(1), note="b")) == [("disk.term", "0", "1")]


def test_value_of_another_class_is_shown_in_full() -> None:
    ((name, before, after),) = diff(Server(), Other())
    assert (name, before, after) == ("", str(Server()), str(Other()))


@pytest.mark.parametrize(
    ("before", "after", "change"),
    [
        (0, 1, ("", "0", "1")),
        ("idle", "busy", ("", "idle", "busy")),
        (None, (1, 2), ("", "none", "[1, 2]")),
    ],
)
def test_plain_value_has_no_field_name(before: object, after: object, change: tuple[str, str, str]) -> None:
    assert diff(before, after) == [change]


@pytest.mark.parametrize(
    ("before", "after", "shown_before", "shown_after"),
    [
        ((), ("a",), "{}", "{a}"),
        (("a",), ("a", "b"), "{a}", "{a, b}"),
        (("a", "b"), ("a",), "{a, b}", "{a}"),
        (("a", "b"), ("a", "c"), "{b}", "{c}"),
        (("a",), ("b",), "{a}", "{b}"),
    ],
)
def test_sets(before: tuple[str, ...], after: tuple[str, ...], shown_before: str, shown_after: str) -> None:
    """A set that grew or shrank is shown in full; otherwise only the replaced members are shown."""
    change = diff(Memory(votes=frozenset(before)), Memory(votes=frozenset(after)))
    assert change == [("votes", shown_before, shown_after)]


def test_tuples_are_shown_in_full() -> None:
    """Unlike in a set, the position of a changed element matters."""
    assert diff(Disk(log=("a", "b")), Disk(log=("a", "c"))) == [("log", "[a, b]", "[a, c]")]


def test_records_with_ids_are_compared_by_field() -> None:
    before = Group((Member("s1"), Member("s2"), Member("s3")))
    after = Group((Member("s1"), Member("s2", Disk(1, ("a",))), Member("s3", is_up=False)))
    assert diff(before, after) == [
        ("members[s2].disk.term", "0", "1"),
        ("members[s2].disk.log", "[]", "[a]"),
        ("members[s3].is_up", "yes", "no"),
    ]
    voter = Group((Member("s1", memory=Memory("voter")),))
    leader = Group((Member("s1", memory=Memory("leader", frozenset({"s1"}))),))
    assert diff(voter, leader) == [("members[s1].memory", "a voter", "a leader")], (
        "a replaced record is shown in full"
    )
    ((name, _, _),) = diff(before, Group(before.members[:2]))
    assert name == "members", "removing a member changes the whole list"
    ((name, _, _),) = diff(Group((Member("s1"), Member("s1"))), Group((Member("s1"), Member("s1", Disk(1)))))
    assert name == "members", "duplicate ids do not identify members"


def test_changes_to_different_fields_compose() -> None:
    before = Server(Disk(1, ("a",)), Memory("candidate", frozenset({"n1"})))
    halfway = evolve(before, disk=Disk(2, ("a", "b")))
    after = evolve(halfway, memory=Memory("leader"))
    assert [name for name, _, _ in diff(before, after)] == [
        "disk.term",
        "disk.log",
        "memory.role",
        "memory.votes",
    ]
    assert diff(before, halfway) + diff(halfway, after) == diff(before, after)


# Steps of a Raft run


def changes_and_sends(
    descriptions: list[str], parameters: dict[str, int | None]
) -> list[tuple[tuple[str, ...], tuple[str, ...]]]:
    """Run the described Raft actions and return each step's changed fields and sent messages."""
    system = RAFT.build(RAFT.complete(parameters), None)
    state, run = system.initial(), []
    for description in descriptions:
        action, state = next(
            (enabled, after) for enabled, after, _ in system.actions(state) if str(enabled) == description
        )
        run.append(action)
    return [(tuple(change.field for change in step.changes), step.sent) for step in steps_of(system, run)]


def test_step_lists_only_newly_sent_messages() -> None:
    request = "RequestVote(term 1, last log index 0 of term 0)"
    response = "RequestVoteResponse(term 1, granted) from n2 to n1"
    election_start = (
        ("durable.current_term", "durable.voted_for", "volatile.role", "volatile.votes_granted"),
        (f"{request} from n1 to n2", f"{request} from n1 to n3"),
    )
    vote_fields = ("durable.current_term", "durable.voted_for")
    run = [
        "n1 times out and becomes a candidate",
        f"n2 receives a duplicate of {request} from n1",
        f"n2 receives {request} from n1",
        f"lost: {request} from n1 to n3",
    ]
    set_network = {"duplicates": 1, "losses": 1, "in-flight": None}
    assert changes_and_sends(run, set_network) == [
        election_start,
        ((*vote_fields, "duplicates"), (response,)),
        ((), ()),
        (("losses",), ()),
    ]
    assert changes_and_sends(run, {**set_network, "copies": 2, "in-flight": 4}) == [
        election_start,
        ((*vote_fields, "duplicates"), (response,)),
        ((), (response,)),
        (("losses",), ()),
    ]
