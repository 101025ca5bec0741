"""A Raft scenario in which an administrator adds members in a fixed order, and a client then writes."""

from collections.abc import Iterator, Sequence

from attrs import evolve

from seatrial.core.faults import ENVIRONMENT, Environment
from seatrial.core.parameter import NameSet, Parameter, Values
from seatrial.core.process import Event, Local, Outcome, ProcessId
from seatrial.core.property import PropertyResult, Shape, always, sometimes
from seatrial.core.system import ActionKind, System
from seatrial.model.raft.events import ChangeRequest, ClientRequest, Crash, Restart, SendAppendEntries
from seatrial.model.raft.group import MembershipBounds, membership_group, servers_of
from seatrial.model.raft.initial_states import with_crashed, with_entry
from seatrial.model.raft.quorum import is_quorum
from seatrial.model.raft.state import Configuration, Server, ServerId, Value, format_servers
from seatrial.model.raft.timing import Timing
from seatrial.model.raft.variants.membership import Membership, SingleChange
from seatrial.properties.raft.safety import election_safety, leader_completeness
from seatrial.scenarios.raft.operations import REPLACED_ONE, names_of, servers_in_mask
from seatrial.scenarios.raft.parameters import invalid
from seatrial.support.text import say

LATER_WRITE = Value("v2")
"""The write that follows the changes. The setup commits ``v1``."""


@sometimes(Shape.ONE, Server, cites="dissertation §4.1, §4.2.1")
def write_after_change(server: Server) -> PropertyResult:
    """A write submitted after the membership changes, and after any crash, is committed."""
    if not any(committed.entry.value == LATER_WRITE for committed in server.history.committed):
        return None
    return say("{} has committed {} with {}", server.id, LATER_WRITE, _configurations(server)[-1])


@always(Shape.ALL, Server, cites="dissertation §4.2.1")
def quorum_is_up(servers: tuple[Server, ...]) -> PropertyResult:
    """The servers that are up form a quorum of every configuration in any log."""
    up = {server.id for server in servers if server.volatile is not None}
    for server in servers:
        for configuration in _configurations(server):
            if not is_quorum(len(configuration.voters & up), len(configuration.voters)):
                return say("{} is no quorum of {}", format_servers(configuration.voters & up), configuration)
    return None


def _configurations(server: Server) -> list[Configuration]:
    return [entry.value for entry in server.durable.log if isinstance(entry.value, Configuration)]


def _plan(servers: Sequence[ServerId], members: int, *, learners: bool) -> Iterator[Configuration]:
    """Yield the configurations that add the other servers one at a time."""
    for count in range(members, len(servers)):
        if learners:
            yield Configuration(frozenset(servers[:count]), learners=frozenset({servers[count]}))
        yield Configuration(frozenset(servers[: count + 1]))


def _is_next_change(leader: Server, target: Configuration, plan: Sequence[Configuration]) -> bool:
    """Return whether a change is next in the plan, and any learner that it promotes has caught up."""
    done = _configurations(leader)
    if not leader.leads() or len(done) != plan.index(target):
        return False
    promoted = done[-1].learners & target.voters if done else frozenset()
    peers = (progress for progress in leader.running().progress if progress.peer in promoted)
    return all(progress.match_index == len(leader.durable.log) for progress in peers)


def _build(values: Values, protocol: type[Membership] | None = None) -> System:
    """Build the group. To keep the search small, it completes one RPC at a time."""
    servers = servers_of(MembershipBounds(servers=values["servers"], members=1))
    changes = int(values["changes"])
    fails = servers_in_mask(servers, values["fails"])
    plan = tuple(_plan(servers, values["members"], learners=values["learners"]))[:changes]
    bounds = MembershipBounds(
        servers=len(servers),
        members=values["members"],
        terms=values["terms"],
        entries=changes + 2,
        batch=changes + 2,
        requests=2,
        crashes=1,
        changes=changes,
        targets=plan,
        timing=Timing.BROADCAST,
    )
    setup = with_entry(membership_group(evolve(bounds, timing=Timing.ANY), SingleChange), servers[0])
    dead = servers_in_mask(servers, values["dead"])
    group = membership_group(bounds, protocol or SingleChange)

    def is_allowed(local: Local, event: Event) -> bool:
        match event:
            case ChangeRequest(target):
                return _is_next_change(local, target, plan)
            case ClientRequest():
                return len(_configurations(local)) == changes
            case Crash():
                return local.id in fails
            case Restart():
                return bool(values["starts"]) and local.id in dead
            case SendAppendEntries(peer) if local.leads():  # no idle heartbeats
                progress = local.progress_of(peer)
                return progress is not None and progress.match_index < len(local.durable.log)
        return True

    def react(process: ProcessId, local: Local, event: Event) -> Outcome | None:
        outcome = group.react(process, local, event) if is_allowed(local, event) else None
        if process == ENVIRONMENT and outcome is not None and not _is_in_order(outcome.local, values):
            return None
        return outcome

    return evolve(
        group,
        react=react,
        initial_locals=with_crashed(setup, dead).initial_locals,
        kinds=tuple(map(_one_at_a_time, group.kinds)),
    )


def _is_in_order(counts: Environment, values: Values) -> bool:
    """Return whether the client's write comes after the crash, if there is to be one."""
    return counts.requests < 2 or counts.crashes == bool(values["fails"])


def _one_at_a_time(kind: ActionKind) -> ActionKind:
    return evolve(kind, waits_for_urgent=True) if kind.name in {"send", "request", "change"} else kind


def _steps(values: Values) -> int:
    """Return the number of changes in the whole plan."""
    return int(max(1, (values["servers"] - values["members"]) * (1 + values["learners"])))


def _validate(values: Values) -> str | None:
    if values["members"] >= values["servers"]:
        return invalid(values, "members", f"fewer than {values['servers']}, the number of servers")
    if values["changes"] > _steps(values):
        return invalid(values, "changes", f"at most {_steps(values)}, which adds every server")
    return None


GROWTH = evolve(
    REPLACED_ONE,
    name="article-growth",
    summary="Members are added one at a time, one server may crash, and a client then writes.",
    parameters=(
        Parameter("servers", "servers", 5, minimum=2, maximum=7),
        Parameter("members", "initial voters", 3, minimum=1, maximum=6),
        Parameter("learners", "1: a new member is a learner until it has caught up", 1, maximum=1),
        Parameter("changes", "configuration changes", _steps, minimum=1),
        Parameter("terms", "highest term", 1, minimum=1),
        NameSet("dead", "servers that start crashed", 0, names=names_of),
        Parameter("starts", "1: the servers that start crashed can start later", 0, maximum=1),
        NameSet("fails", "servers of which one crashes, at any time before the write", 0, names=names_of),
    ),
    build=_build,
    check_parameters=_validate,
    properties=(election_safety, leader_completeness, quorum_is_up, write_after_change),
    play_parameters={},
    never=("time-out", "crash", "restart"),
)
