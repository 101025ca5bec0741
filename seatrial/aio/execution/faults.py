"""Apply the faults of a plan to the machines and links, and repair them."""

from collections.abc import Callable
from functools import partial
from pathlib import Path

from attrs import evolve

from seatrial.aio.execution.interruption import Interruption, can_interrupt
from seatrial.aio.kernel.current import program_stack
from seatrial.aio.kernel.loop import HostLoop
from seatrial.aio.kernel.machine import JOB_SECONDS, Machine
from seatrial.aio.kernel.network import Link, Network
from seatrial.aio.kernel.storage import Storage
from seatrial.aio.kernel.tcp import TcpSocket
from seatrial.aio.plan import CLIENT, CRASHES, LINK_FAULTS, Fault, Plan

SLOW_DISK_TAIL = 0.25
"""The seconds for which disks stay slow after the end of a plan. The rest of the recovery has fast ones."""


class FaultInjector:
    """Injects the faults of one run, and schedules their repairs.

    `boot` is called to restart the program on a machine after a crash. `test` is the test object of the run.
    `Interruption` undoes the changes that a crashed program makes to it.
    """

    def __init__(
        self,
        network: Network[HostLoop],
        boot: Callable[[Machine[HostLoop]], object],
        plan: Plan,
        test: object,
    ) -> None:
        self._network = network
        self._world = network.world
        self._boot = boot
        self._test = test
        self._active: list[Fault] = []
        # The crashes that wait for a write, each with the number of writes until it strikes.
        self._waiting: dict[Machine[HostLoop], dict[Fault, int]] = {}
        network.cuts_in_flight = any(fault.trigger for fault in plan.faults)  # such as a step's own messages
        failures = [fault for fault in plan.faults if fault.kind == "power"]
        powerless = {fault.hosts[0] for fault in failures}
        if any(fault.trigger for fault in failures):  # it may strike any host
            powerless = {*network.machines} - {CLIENT}
        storage = Storage()
        storage.records_writes = bool(powerless)
        for machine in network.machines.values():
            machine.storage = storage
            machine.can_lose_power = machine.name in powerless
            machine.keeps_page_cache = machine.can_lose_power and plan.keeps_page_cache
            machine.has_exact_timers = plan.has_exact_timers
            self._waiting[machine] = {}
        if plan.job_seconds != JOB_SECONDS:
            self._set_job_seconds(plan.job_seconds)
            self._world.at(plan.end + SLOW_DISK_TAIL, self._set_job_seconds, JOB_SECONDS)

    def inject(self, fault: Fault) -> None:
        """Start a fault now, and schedule its repair."""
        machine = self._network.machines[fault.hosts[0]]
        if fault.kind in CRASHES:
            if fault.before_write:
                self._waiting[machine][fault] = fault.before_write
                self._watch_writes(machine)
                self._world.at(self._world.now + fault.seconds / 2, self._stop_waiting, machine, fault)
            elif machine.is_up:
                self._strike(machine, fault)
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

    def crash(self, machine: Machine[HostLoop], text: str, seconds: float) -> None:
        """Kill a machine's program, and restart it after `seconds`. `text` describes this in the timeline."""
        self._world.note("down", machine.name, text)
        machine.crash(is_silent=False)
        self._world.at(self._world.now + seconds, self._restart, machine)

    def _set_job_seconds(self, seconds: float) -> None:
        for machine in self._network.machines.values():
            machine.job_seconds = seconds

    def _strike(self, machine: Machine[HostLoop], fault: Fault, moment: str = "") -> None:
        """Crash a machine now, and schedule its restart.

        `moment` describes the write that the crash interrupts. It is empty for a crash between two callbacks.
        """
        world = self._world
        if fault.before_write:
            # The wait for the write counts towards the outage, so that the restart stays at its planned time.
            fault = evolve(fault, seconds=round(fault.at + fault.seconds - world.now, 4))
        power = world.random(f"power/{machine.name}/{fault.at}") if fault.kind == "power" else None
        world.note("down", machine.name, self._describe(fault) + moment)
        machine.crash(is_silent=fault.kind != "crash", is_running=bool(moment), power=power)
        world.at(world.now + fault.seconds, self._restart, machine)

    def _watch_writes(self, machine: Machine[HostLoop]) -> None:
        is_waiting = machine.is_up and self._waiting[machine]
        machine.on_write = partial(self._on_write, machine) if is_waiting else None

    def _stop_waiting(self, machine: Machine[HostLoop], fault: Fault) -> None:
        if self._waiting[machine].pop(fault, None) is not None and machine.is_up:
            self._strike(machine, fault)

    def _on_write(self, machine: Machine[HostLoop], action: str) -> None:
        if self._world.is_stopped or not can_interrupt():
            return
        waiting = self._waiting[machine]
        for fault in [*waiting]:
            waiting[fault] -= 1
            if not waiting[fault]:
                del waiting[fault]
                self._strike(machine, fault, f" before {action}{_place()}")
                assert machine.loop is not None
                Interruption(machine.loop, self._test).start()

    def _restart(self, machine: Machine[HostLoop]) -> None:
        self._world.note("up", machine.name, "restarts")
        self._boot(machine)
        self._watch_writes(machine)

    def _repair(self, fault: Fault) -> None:
        self._world.note("repair", fault.hosts[0], f"the {fault.kind} from {fault.at:.4f} s ends")
        self._active.remove(fault)
        self._apply(fault)

    def _apply(self, changed: Fault) -> None:
        """Recompute the clock or the links that a fault affects, after it has started or ended.

        Faults can overlap, so the state is derived from all faults that are in force.
        """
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
            "power": "the machine loses power",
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


def _place() -> str:
    frames = program_stack()
    return next((f" ({Path(frame.f_code.co_filename).name}:{line})" for frame, line in frames), "")


def _degrade(link: Link[HostLoop], fault: Fault) -> None:
    ends = link.source.name, link.destination.name
    inside = (ends[0] in fault.hosts) + (ends[1] in fault.hosts)
    if fault.kind == "cut":
        link.is_cut |= ends == fault.hosts
    elif fault.kind == "partition":
        link.is_cut |= inside == 1 and CLIENT not in ends
    elif inside and fault.kind in LINK_FAULTS:
        setattr(link, fault.kind, max(getattr(link, fault.kind), fault.amount))
