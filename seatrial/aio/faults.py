"""Apply the faults of a plan to the machines and links, and repair them."""

from collections.abc import Callable

from seatrial.aio.kernel.machine import Machine
from seatrial.aio.kernel.network import Link, Network
from seatrial.aio.kernel.tcp import TcpSocket
from seatrial.aio.plan import CLIENT, Fault, Plan


class FaultInjector:
    """Keeps the faults that are in force. `boot` starts the program on a machine."""

    def __init__(self, network: Network, boot: Callable[[Machine], object], plan: Plan) -> None:
        self._network, self._world, self._boot = network, network.world, boot
        self._plan = plan
        self._active: list[Fault] = []

    def inject(self, fault: Fault) -> None:
        """Start a fault now, and schedule its repair."""
        machine = self._network.machines[fault.hosts[0]]
        if fault.kind in {"crash", "reboot"}:
            if machine.is_up:
                self.crash(machine, self._describe(fault), fault.seconds, is_silent=fault.kind == "reboot")
            return
        self._world.note("fault", machine.name, self._describe(fault))
        assert machine.loop is not None
        if fault.kind == "reset":
            for sock in [*machine.loop.process.sockets.values()]:
                if isinstance(sock, TcpSocket):
                    sock.reset()
            return
        if fault.kind == "pause":
            machine.loop.pause_until(self._world.now + fault.seconds)
        self._active.append(fault)
        self._apply(fault)
        self._world.at(self._world.now + fault.seconds, self._repair, fault)

    def crash(self, machine: Machine, text: str, seconds: float, *, is_silent: bool = False) -> None:
        """Kill a machine's program, and start it again later."""
        self._world.note("down", machine.name, text)
        machine.crash(is_silent=is_silent)
        self._world.at(self._world.now + seconds, self._restart, machine)

    def _restart(self, machine: Machine) -> None:
        self._world.note("up", machine.name, "restarts")
        self._boot(machine)

    def _repair(self, fault: Fault) -> None:
        self._world.note("repair", fault.hosts[0], f"the {fault.kind} from {fault.at:.4f} s ends")
        self._active.remove(fault)
        self._apply(fault)

    def _apply(self, changed: Fault) -> None:
        machine = self._network.machines[changed.hosts[0]]
        amounts = [
            fault.amount
            for fault in self._active
            if (fault.kind, fault.hosts) == (changed.kind, changed.hosts)
        ]
        if changed.kind == "drift":
            machine.set_clock_rate(amounts[-1] if amounts else 1.0)
        elif changed.kind == "skew":
            machine.skew = amounts[-1] if amounts else 0.0
        elif changed.kind != "pause":
            for (source, destination), link in self._network.links.items():
                if source is not destination and (
                    source.name in changed.hosts or destination.name in changed.hosts
                ):
                    link.repair()
                    for fault in self._active:
                        _degrade(link, fault)

    def _describe(self, fault: Fault) -> str:
        others = [name for name in self._network.machines if name not in {*fault.hosts, CLIENT}]
        text = {
            "crash": "the process is killed",
            "reboot": "the machine goes silent",
            "pause": "the process stops running",
            "partition": f"{', '.join(fault.hosts)} | {', '.join(others)}",
            "cut": f"nothing from {fault.hosts[0]} reaches {fault.hosts[-1]}",
            "loss": f"{fault.amount:.0%} of its packets are lost",
            "duplicate": f"{fault.amount:.0%} of its datagrams arrive twice",
            "delay": f"its packets take up to {fault.amount:g} s longer",
            "split": f"{fault.amount:.0%} of the writes on its connections arrive in two pieces",
            "reset": "its connections break",
            "drift": f"its clock runs at {fault.amount:g} times the true rate",
            "skew": f"its wall clock is {abs(fault.amount):g} s {'ahead' if fault.amount > 0 else 'behind'}",
        }[fault.kind]
        return f"{fault.kind}{f' for {fault.seconds:g} s' if fault.seconds else ''}: {text}"


def _degrade(link: Link, fault: Fault) -> None:
    ends = link.source.name, link.destination.name
    inside = (ends[0] in fault.hosts) + (ends[1] in fault.hosts)
    if fault.kind == "cut":
        link.is_cut |= ends == fault.hosts
    elif fault.kind == "partition":
        link.is_cut |= inside == 1 and CLIENT not in ends
    elif inside and fault.kind in {"loss", "duplicate", "delay", "split"}:
        setattr(link, fault.kind, max(getattr(link, fault.kind), fault.amount))
