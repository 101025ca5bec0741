"""Kubernetes' verbs for scripted runs."""

from collections.abc import Collection, Hashable, Iterator, Mapping, Sequence
from typing import Any, ClassVar

from seatrial.core.process import Message
from seatrial.core.system import Action
from seatrial.core.view import Label
from seatrial.model.kubernetes.api.objects import Pod
from seatrial.model.kubernetes.api.requests import Create, Result
from seatrial.model.kubernetes.events import CutMember, Submit
from seatrial.model.kubernetes.faults import CutOff, Die, Return
from seatrial.model.kubernetes.spec import BALANCER, KUBECTL, apiserver_on, host_of
from seatrial.model.kubernetes.store.replicated import server_of
from seatrial.model.kubernetes.store.state import ETCD
from seatrial.properties.kubernetes.view_parts import CONTROLLERS, PROGRAM_ALIASES
from seatrial.scenarios.kubernetes.scripting.routine import ON_WORKERS, Routine
from seatrial.support.text import listed


class _ResultLabel(Label):
    __slots__ = ()
    noun = "result"
    values = tuple(result.value for result in Result)


class KubernetesVerbs(Routine):
    """The Kubernetes methods take the names of hosts, such as ``cp1`` and ``w1``."""

    parameters: ClassVar[Mapping[str, int]] = {"user-pods": 1}

    # Time

    def settle(self) -> None:
        """Let time pass until the view no longer changes. Nothing fails or recovers, and no user acts.

        etcd elects a leader if it can, the controllers reconcile, and a node that cannot renew its lease
        loses its pods. No other node is suspected.
        """
        start = self.script.length
        self._commit()
        if not self._comes_to_rest(start):
            # A state also repeats when a leader loses its lease and regains it. A true cycle is shown once.
            length = self.script.length
            if not self._comes_to_rest(start):
                self.script.rewind(length)
        self._commit(everywhere=True)

    def _comes_to_rest(self, start: int) -> bool:
        """Run rounds until a state repeats. Return True for a fixed point, and False for a longer cycle.

        `start` is the length of the run when settling began, from which the limit on steps is counted.
        """
        seen = set[Hashable]()
        previous = None
        while (progress := self._progress()) not in seen:
            seen.add(progress)
            previous = progress
            self._round()
            self._check_length(start)
        return progress == previous

    def reconcile(self, *names: str) -> None:
        """Give components one turn each, in order, and commit their requests: a part of `settle`.

        A name is that of a component, such as ``scheduler`` or ``kubelet``, or of a host, for all that are
        on it. A kubelet's containers start or stop within its turn.
        """
        clients = {action.parts[0][0] for action in self.script.candidates("list")}
        known = [*sorted({client.partition("-")[0] for client in clients}), *self._hosts]
        parts = [part for name in names for part in _parts_of(name, known)]
        for name in self._known(parts, "reconcile", known):
            if reason := self._why_unreachable(name):
                raise self.script.impossible(f"reconcile {name}", reason)
            self._require_api(f"reconcile {name}")
            self._prepare()
            for client in (client for client in self._clients() if name in client.split("-")):
                self._reconcile(client)
                for action in self._at(client, *ON_WORKERS):
                    self.script.try_take(action)

    # Users

    def create_pod(self) -> str:
        """Create a pod as ``kubectl`` does, and return its name. It is Pending until `settle`."""
        submissions = [(act, event) for act, event in self._submissions() if _pod_of(event) is not None]
        self._require_api("create a pod")
        if not submissions:
            reason = "no user of this scenario has one to create now; kubernetes-stacked and -external have"
            raise self.script.impossible("create a pod", f"{reason}, unless user_pods is 0")
        if self._submit([action for action, _ in submissions], "create a pod") is not Result.ACKNOWLEDGED:
            raise self.script.impossible("create a pod", "the API server refuses it")
        return str(_pod_of(submissions[0][1]))

    def request(self) -> str:
        """Send the next request of the scenario's user, and return ``"acknowledged"`` or ``"refused"``."""
        submissions = [act for act, _ in self._submissions() if act.parts[0][0] != KUBECTL.id]
        self._require_api("send a request")
        if not submissions:
            raise self.script.impossible("send a request", "the scenario's user has none to send now")
        return _ResultLabel(self._submit(submissions, "send a request").value)

    def _submissions(self) -> Iterator[tuple[Action, Submit]]:
        """Yield each action that sends a user's next request, together with its `Submit` event.

        Only requests to the load balancer or to a serving API server are included.
        """
        entrances = {BALANCER, *map(apiserver_on, self._view.serving)}
        for action in self.script.candidates("submit"):
            user, event = action.parts[0]
            assert isinstance(event, Submit)
            if event.via in entrances and event.number == len(self._local(user).outcomes) + 1:
                yield action, event

    def _submit(self, submissions: Sequence[Action], what: str) -> Result:
        """Send a request by the first enabled action of `submissions`, and return the API's answer.

        Raises NotPossible, with `what` as the attempted operation, if the request gets no answer.
        """
        user = submissions[0].parts[0][0]
        if (pending := self._local(user).waits) is not None:
            raise self.script.impossible(what, f"{user} still waits for: {pending}; call settle()")
        self._prepare_request()
        self.script.take_first(submissions, what)
        self._finish_request()
        if self._local(user).waits is not None or self._local(user).outcomes[-1][1] is Result.UNKNOWN:
            reason = "the load balancer does not forward it to an API server that can answer"
            raise self.script.impossible(what, reason)
        return self._local(user).outcomes[-1][1]  # type: ignore[no-any-return]

    def _prepare(self) -> None:
        self._commit()

    def _prepare_request(self) -> None:
        self._take_all("probe")
        self._commit()

    def _finish_request(self) -> None:
        self._commit()

    def _require_api(self, what: str) -> None:
        if outage := self._view.outage:
            raise self.script.impossible(what, outage)

    # Hosts

    def crash(self, *names: str) -> None:
        """Make hosts fail, with all that runs on them."""
        for name in self._known(names, "crash", self._hosts):
            if not self._view[name].is_up:
                raise self.script.impossible(f"crash {name}", "it is already down")
            self._switch(name, "crash", "die", Die)

    def restart(self, *names: str) -> None:
        """Bring failed hosts back. etcd keeps its data; a worker has lost its containers."""
        for name in self._known(names, "restart", self._hosts):
            if self._view[name].is_up:
                raise self.script.impossible(f"restart {name}", "it is already up")
            self._switch(name, "restart", "return", Return)

    def _switch(self, name: str, verb: str, kind: str, event: type[Die | Return]) -> None:
        """Crash or restart the host `name`, by taking its action of this `kind`."""
        actions = [(act, part.host) for act, part in self._events(kind) if isinstance(part, event)]
        if not (own := [action for action, host in actions if host == name]):
            raise self._not_modelled(verb, name, [host for _, host in actions])
        self.script.take_first(own, f"{verb} {name}")

    # The network

    def isolate(self, *names: str) -> None:
        """Cut workers off from the API servers, or the etcd members on some hosts from the other members."""
        for name in self._known(names, "isolate", self._hosts):
            what, cuts = f"isolate {name}", self._cuts()
            if name not in cuts:
                raise self._not_modelled("isolate", name, [host for host in self._hosts if host in cuts])
            if sum(map(self.script.try_take, cuts[name])):
                continue
            if self._view[name].is_cut_off:
                raise self.script.impossible(what, "it is already cut off")
            if others := [member.name for member in self._view.etcd.members if member.is_cut_off]:
                reason = f"{listed(others)} is cut off, and the model isolates one etcd member at a time"
                if self._view[name].is_up:
                    raise self.script.impossible(what, f"{reason}; call heal() first")
            raise self.script.impossible(what, "it is down")

    def partition(self, *groups: Collection[str]) -> None:
        """Isolate the hosts outside the group with most control-plane and etcd hosts, and heal the others.

        The model can only `isolate`, so any other group is some workers, or the host of one etcd member.
        """
        sides, workers = self._sides(groups, self._hosts), {host.name for host in self._view.workers}
        main = max(reversed(sides), key=lambda side: len({*side} - workers))
        others = [side for side in sides if side is not main]
        if joined := [side for side in others if len(side) > 1 and {*side} - workers]:
            reason = "the model cuts off workers and single etcd members; use isolate()"
            raise self.script.impossible(f"separate {listed(joined[0])} from {listed(main)}", reason)
        wanted = [name for side in others for name in side]
        keeps_etcd_cut = all(item.name in wanted for item in self._view.etcd.members if item.is_cut_off)
        for action, event in self._events("heal"):
            client = getattr(event, "client", None)
            if not (keeps_etcd_cut if client is None else host_of(client) in wanted):
                self.script.try_take(action)
        for name in wanted:
            if self._view[name].is_cut_off:  # perhaps only one of its processes is
                for action in self._cuts().get(name, ()):
                    self.script.try_take(action)
            else:
                self.isolate(name)

    def cut(self, first: str, second: str) -> None:
        """Only the full Kubernetes model can cut a single link. Use `isolate` in the others."""
        what = f"cut the link between {first} and {second}"
        raise self.script.impossible(what, "only the full Kubernetes model has single links; use isolate()")

    def deliver(self, source: str | None = None, to: str | None = None, kind: str | None = None) -> None:
        """Deliver the messages in flight that match. A host stands for its processes and its etcd member."""
        messages = [
            message
            for message in self.script.in_flight
            if source in {None, message.source, self._host_of(message.source)}
            if to in {None, message.destination, self._host_of(message.destination)}
            if kind in {None, *_kinds_of(message)}
        ]
        if not messages:
            super().deliver(source, to, kind)  # its error lists the messages in flight
        for message in messages:
            actions = [action for action in self._deliveries() if action.message == message]
            if self._try_first(actions):
                continue
            ends = (self._host_of(message.destination), self._host_of(message.source))
            if reason := next(filter(None, map(self._why_unreachable, ends)), None):
                raise self.script.impossible(f"deliver {message}", reason)
            self.script.take_first(actions, f"deliver {message}")  # fails with the model's reason

    def drop(self, source: str | None = None, to: str | None = None, kind: str | None = None) -> None:
        """This always raises NotPossible, because the model loses no messages."""
        reason = "the Kubernetes model delays messages, but loses none; use isolate(), or do not deliver it"
        raise self.script.impossible("drop a message", reason)

    def _cuts(self) -> dict[str, list[Action]]:
        """Map the name of each host that can be cut off to the actions that do so."""
        cuts: dict[str, list[Action]] = {}
        for action, event in self._events("cut"):
            match event:
                case CutOff(client):
                    cuts.setdefault(host_of(client), []).append(action)
                case CutMember(host):
                    cuts[host] = [action]
        return cuts

    def _host_of(self, process: str) -> str:
        """Return the host on which a process or a Raft server runs. Return `process` if it has none."""
        hosts = {server_of(index): member.id for index, member in enumerate(self._local(ETCD).members)}
        return hosts.get(process) or host_of(process) or process  # type: ignore[call-overload]  # ids are strings

    # Shared

    @property
    def _hosts(self) -> list[str]:
        return [host.name for host in self._view.hosts]

    def _why_unreachable(self, name: str) -> str | None:
        if name not in self._hosts:
            return None
        if not self._view[name].is_up:
            return f"{name} is down; call restart({name!r}) first"
        return f"{name} is cut off; call heal() first" if self._view[name].is_cut_off else None

    def _events(self, kind: str) -> Iterator[tuple[Action, Any]]:
        return ((action, event) for action in self.script.candidates(kind) for _, event in action.parts)

    def _not_modelled(self, verb: str, name: str, possible: list[str]) -> Exception:
        reason = (
            f"this scenario can {verb} only {listed(possible)}"
            if possible
            else f"this scenario can {verb} no host"
        )
        return self.script.impossible(f"{verb} {name}", reason)


def _parts_of(name: str, known: Collection[str]) -> list[str]:
    """Translate a program's name into the model's component names. An unknown name is kept.

    For example, ``kube-proxy`` gives ``["proxy"]``, and ``controller-manager`` gives each controller that is
    in `known`.
    """
    name = PROGRAM_ALIASES.get(str(name), name)
    if name == "controller-manager":
        return [controller for controller in CONTROLLERS if controller in known] or [name]
    return ["proxy" if name == "kube-proxy" else name]


def _pod_of(event: Submit) -> str | None:
    """Return the name of the pod that a request creates, if it creates one."""
    request = event.request
    return request.value.name if isinstance(request, Create) and isinstance(request.value, Pod) else None


def _kinds_of(message: Message) -> Iterator[str]:
    """Yield the class names of a message's payload and of any request in it, such as ``Ask``, ``Bind``."""
    yield type(message.payload).__name__
    yield type(getattr(message.payload, "request", message.payload)).__name__
