"""Compare leadership transfers, TimeoutNow and the elections that follow with `EtcdTransfer`."""

from attrs import astuple, evolve

from seatrial.core.process import Event, Message, Outcome, Receive
from seatrial.model.raft.etcd_extensions import EtcdTransfer
from seatrial.model.raft.events import QuorumTimeout
from seatrial.model.raft.messages import RequestVote
from seatrial.model.raft.transfer import handlers
from seatrial.model.raft.transfer import state as model
from seatrial.model.raft.transfer.state import TransferServer
from seatrial.real.comparison import Observation, Transition, comparable_answers
from seatrial.real.extensions.base import Extension
from seatrial.real.operations import Transfer, TransferTimeout
from seatrial.real.response import Response
from seatrial.real.server import Beat, RealServer, TimeoutNow, is_forced, name_of


class TransferComparison(Extension[EtcdTransfer, TransferServer]):
    """Compares a real node's leadership transfers with the model `EtcdTransfer`.

    The model sends TimeoutNow in a step of its own. The library must send it as soon as the model can.
    """

    def owns(self, event: Event) -> bool:
        if isinstance(event, Receive):
            return isinstance(event.message.payload, TimeoutNow) or is_forced(event.message)
        return isinstance(event, Transfer | TransferTimeout)

    def project(self, server: RealServer, view: Response) -> TransferServer:
        target = name_of(view.get("target", 0))
        progress = server.progress_of(target) if target else None
        has_sent = progress is not None and progress.match_index == len(server.durable.log)
        return TransferServer(server.id, server.durable, server.volatile, server.history, target, has_sent)

    def predict(self, server: TransferServer, step: Transition) -> Outcome | None:
        outcome = self._react(server, step.event)
        if outcome is None or outcome.local.transferee is None:
            return outcome
        sent = handlers.react(self.rules, outcome.local, model.SendTimeoutNow(outcome.local.transferee))
        return outcome if sent is None else Outcome(sent.local, outcome.sends + sent.sends)

    def _react(self, server: TransferServer, event: Event) -> Outcome | None:
        rules = self.rules
        match event:
            case Beat():
                return Outcome(server) if server.leads() else None
            case Transfer(target):
                if server.transferee != target and rules.replaces_transfer():
                    server = self._aborted(server)
                event = model.TransferRequest(target)
            case TransferTimeout():
                event = model.TransferTimeout()
            case QuorumTimeout() if rules.quorum_check_ends_transfer():
                server = self._aborted(server)
            case Receive(message):
                event = Receive(_in_model(message))
        return handlers.react(rules, server, event)

    def _aborted(self, server: TransferServer) -> TransferServer:
        outcome = handlers.react(self.rules, server, model.TransferTimeout())
        return server if outcome is None else outcome.local

    def observe(
        self, step: Transition, actual: TransferServer, expected: Outcome
    ) -> tuple[Observation, Observation]:
        real, predicted = comparable_answers(step.event, map(_in_model, step.sends), expected.sends)
        return real | {"transferee": actual.transferee}, predicted | {"transferee": expected.local.transferee}


def _in_model(message: Message) -> Message:
    if isinstance(message.payload, TimeoutNow):
        return evolve(message, payload=model.TimeoutNow(message.payload.term))
    if isinstance(message.payload, RequestVote) and is_forced(message):
        return evolve(message, payload=model.TransferVote(*astuple(message.payload)))
    return message
