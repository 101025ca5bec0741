"""Assemble a Raft cluster whose leaders can transfer their leadership."""

from functools import partial
from itertools import permutations

from seatrial.core.system import Action, ActionKind, System
from seatrial.model.raft.group import RaftBounds, raft_group, servers_of
from seatrial.model.raft.layer import Depth, Layer
from seatrial.model.raft.state import ServerId
from seatrial.model.raft.transfer.handlers import dispatch, react
from seatrial.model.raft.transfer.rules import PreVoteTransfer, Transfer
from seatrial.model.raft.transfer.state import (
    SendTimeoutNow,
    TransferRequest,
    TransferServer,
    TransferTimeout,
)
from seatrial.model.raft.variants.extension import extended
from seatrial.support.text import say


def transfer_group(bounds: RaftBounds, protocol: type[Transfer] = PreVoteTransfer) -> System:
    """Build a cluster with leadership transfer. Only the bound on terms limits the number of transfers."""
    rules = protocol(servers_of(bounds), bounds.batch)
    return extended(
        raft_group(bounds, protocol), TransferServer, partial(react, rules), transfer_kinds(bounds)
    )


def transfer_kinds(bounds: RaftBounds) -> tuple[ActionKind, ...]:
    """Return the actions that begin, complete and abort a transfer."""
    servers = servers_of(bounds)
    pairs = tuple(permutations(servers, 2))
    return (
        ActionKind(
            "transfer",
            "an administrator asks a leader to transfer its leadership",
            tuple(_transfer(leader, target) for leader, target in pairs),
        ),
        ActionKind(
            "timeout-now",
            "a leader sends TimeoutNow to the target of its transfer",
            tuple(_timeout_now(leader, target) for leader, target in pairs),
        ),
        ActionKind(
            "abort-transfer",
            "a leader gives up a transfer after an election time-out",
            tuple(map(_abort, servers)),
            waits_for_urgent=bounds.timing.outlasts_broadcast,
        ),
    )


def _transfer(leader: ServerId, target: ServerId) -> Action:
    description = say("an administrator asks {} to hand over to {}", leader, target)
    return Action("transfer", ((leader, TransferRequest(target)),), description=description)


def _timeout_now(leader: ServerId, target: ServerId) -> Action:
    description = say("{} sends TimeoutNow to {}", leader, target)
    return Action("timeout-now", ((leader, SendTimeoutNow(target)),), description=description)


def _abort(leader: ServerId) -> Action:
    description = say("{} gives up its transfer", leader)
    return Action("abort-transfer", ((leader, TransferTimeout()),), description=description)


LAYER = Layer(Depth.TRANSFER, dispatch, transfer_kinds)
