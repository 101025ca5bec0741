"""A Hypothesis strategy for the source of small models. Failing programs shrink."""

from dataclasses import dataclass
from math import inf
from textwrap import indent

from hypothesis import strategies as st
from program_features import FEATURES

IMPORTS = """from math import inf
from typing import ClassVar, Literal
from seatrial import Durable, InFlight, Process, Shared, System, may, require, scenario, timeout, will"""

ENVIRONMENTS = [
    {},
    {"crashes": 1},
    {"stops": 1},
    {"losses": 1},
    {"duplicates": 1},
    {"cuts": 1},
    {"partitions": 1},
    {"ordered": True},
    {"merge_messages": True},
    {"crashes": 2},
    *({fault: inf} for fault in ("crashes", "losses", "duplicates", "cuts", "partitions")),
    {"crashes": {"node1": 1}},
    {"stops": {"Node": 1, "node1": 0}},
    {"ordered": True, "losses": 1},
    {"ordered": True, "duplicates": 1},
    {"ordered": True, "losses": inf, "fair_loss": True},
    {"losses": inf, "fair_loss": True},
    {"cuts": inf, "fair_loss": True},
]
NETWORK = {"losses", "duplicates", "cuts", "partitions", "ordered", "merge_messages"}


@dataclass(frozen=True, repr=False)
class Program:
    definitions: str
    members: tuple
    options: dict
    properties: str
    deadlock: bool
    features: tuple

    @property
    def source(self):
        arguments = ", ".join([*self.members, *(f"{name}={value}" for name, value in self.options.items())])
        build = f"@scenario\ndef s(most=1):\n    return System({arguments})\ns.never = ['deliver']"
        return f"{self.definitions}\n{build}\n{self.properties}\n# deadlock: {self.deadlock}\n"

    def __repr__(self):
        return f"\n{self.source}"

    def _repr_pretty_(self, printer, cycle):
        printer.text(repr(self))


@st.composite
def programs(draw, features=tuple(FEATURES), environments=({}, {}, {}, *ENVIRONMENTS)):
    """Draw a program with up to four of the `features`, in one of the `environments`."""
    # One draw for all decisions is much faster than one for each. Zero selects the simplest option.
    return _Writer(iter(draw(st.binary(min_size=200, max_size=200))), features, environments).program()


def block(header, *lines):
    return f"{header}:\n" + indent("\n".join(filter(None, lines)) or "pass", "    ")


class _Writer:
    def __init__(self, decisions, features, environments):
        self.decisions = decisions
        self.options = dict(self.pick(*environments))
        chosen = [self.pick(*features) for _ in range(4)][: self.pick(1, 2, 3, 4)]
        chosen += [need for name in chosen for need in FEATURES[name].needs]
        if NETWORK & set(self.options):
            chosen.append("messages")
        if "merge_messages" in self.options:
            self.options["ordered"] = self.pick(0, 1) == 1
        if "durable" in chosen:
            self.options.setdefault("crashes", 1)
        self.features = {name: FEATURES[name] for name in chosen}
        sizes = (2, 2, 2, 3) if {"messages", "inheritance", "bindings"} & set(chosen) else (1, 1, 2)
        self.names = ["node1", "node2", "node3"][: self.pick(*sizes)]
        # Fair loss matters only to a process that sends forever, and to a goal that needs a delivery.
        self.resends = "fair_loss" in self.options and self.pick(0, 1) == 1
        self.is_grouped = self.pick(0, 0, 1) == 1

    def pick(self, *options):
        return options[next(self.decisions, 0) % len(options)]

    def options_of(self, feature, *options):
        return options if feature in self.features else ()

    def parts(self, kind):
        return [getattr(feature, kind) for feature in self.features.values()]

    def fragments(self, kind):
        return [fragment for part in self.parts(kind) for fragment in part]

    def condition(self, subject="self"):
        basic = ("self.n == 1", "self.n == 2", "self.slot is not None")
        return self.pick(*basic, *self.fragments("conditions")).replace("self", subject)

    def value(self):
        return self.pick("self.n", *self.fragments("values"))

    def update(self):
        counter = self.pick("self.n = 1", "self.n = int(not self.n)", "self.n = min(self.n + 1, 2)")
        store = f"self.slot = {self.value()}"
        special = self.pick(*self.fragments("updates") or [store])
        return self.pick(counter, special, special, store)

    def statement(self):
        update, condition = self.update(), self.condition()
        return self.pick(
            "",
            update,
            update,
            block(f"if {condition}", update),
            f"require(not ({condition}))\n{update}",
            f"self.n = int(not ({condition}))",
        )

    def send(self):
        if "messages" not in self.features:
            return ""
        if self.resends:
            return block("for peer in self.peers", self.pick("peer.put(1, self)", "peer.put(self.n, self)"))
        call = self.pick("peer.put({}, self)", "peer.put(sender=self, value={})", "self.send(peer, {})")
        guard = self.pick("", "require(not self.sent); self.sent = True\n", "require(not self.n)\n")
        targets = self.pick("self.peers", "self.peers", "self.peers", "[self, *self.peers]")
        targets = self.pick(targets, *self.options_of("choose", "[choose(self.peers)]"))
        values = [self.value(), *self.pick([], [], [], ["2", "0"] if self.options.get("ordered") else [])]
        return guard + block(f"for peer in {targets}", *map(call.format, values))

    def start(self):
        """Return an `initially` method. It updates at most once, so that no field starts beyond its limit."""
        parameters, body = self.pick(
            ("", "self.n = choose((0, 1))"),
            ("", "self.n = choose(range(1 + 2 * self.active)); require(self.n != 1)"),
            ("", block("if self.active", self.update())),
            (", flag: bool", "require(self.active or not flag)\n" + block("if flag", self.update())),
            *self.options_of(
                "messages",
                ("", block("if self.active", f"choose(self.peers).put({self.value()}, self)")),
                ("", block("if self.active and choose((0, 1))", "choose(self.peers).put(1, self)")),
            ),
        )
        return "@initially\n" + block(f"def begin(self{parameters})", body)

    def method(self, mark, header, *lines):
        decorators = self.pick([mark], *self.options_of("decorators", [mark, "@traced"], ["@traced", mark]))
        return "\n".join([*filter(None, decorators), block(f"def {header}", *lines)])

    def mark(self):
        return self.pick("@will", "@may", "@will(strong=True)", "@timeout")

    def choice(self):
        parameters, body = self.pick(
            ("flag: bool", block("if flag", self.update())),
            ("*, flag: bool = False", "self.n = 1 + flag"),
            ("k: Literal[0, 2], flag: bool", "require(k or flag); self.n = k"),
            ("other: 'Node'", "self.slot = other"),
            *self.options_of("enums", ("role: Role", "self.role = role")),
            *self.options_of("messages", ("other: 'Node', flag: bool", "if flag:\n    other.put(1, self)")),
        )
        return self.method(self.mark(), f"choose(self, {parameters})", "require(self.active)", body)

    def thread_block(self, depth):
        if not depth:
            # Code that uses vars() may reassign any field, so seatrial refuses to keep one across a yield.
            loans = (
                ()
                if "instance dictionaries" in self.features
                else (
                    "cells = self.memory.cells\nyield\ncells[0] ^= 1",
                    "for cell in self.memory.cells:\n    yield\n    self.n = cell",
                )
            )
            return self.pick(
                f"{self.update()}\nyield",
                "old = self.n\nyield\nself.n = (old + 1) % 3",
                f"held = {self.value()}\nyield\nself.slot = held",
                "yield\nrequire(any(self.n == k for k in range(2)))",
                *self.options_of("shared", *loans),
                *self.options_of(
                    "thread helpers",
                    "yield from self.exchange(1)",
                    "self.slot = yield from self.exchange(int(not self.n))",
                    "try:\n    yield\n    self.n = 2 // self.n\nexcept ZeroDivisionError:\n    self.n = 1",
                ),
            )
        inner, condition = self.thread_block(depth - 1), self.condition()
        return self.pick(
            inner,
            block(f"for i{depth} in range(2)", inner, self.pick("", f"self.n = i{depth}")),
            block(f"while not ({condition})", inner, "yield" * (depth > 1)),
            block(f"if {condition}", self.pick("return", "yield")) + "\n" + block("else", inner),
            block(f"for _{depth} in (0, 1)", inner, block(f"if {condition}", self.pick("break", "continue"))),
        )

    def thread(self):
        lines = [self.pick("", "yield 'idle'"), "require(self.active)", self.thread_block(self.pick(0, 1, 2))]
        lines += ["yield 'busy'", self.statement()]
        return self.mark() + "\n" + block("def run(self)", *self.pick(lines, [block("while True", *lines)]))

    def methods(self):
        rest = (
            [self.pick("", "self.n = int(not self.n)")] if self.resends else [self.update(), self.statement()]
        )
        mark = "@will" if self.resends else self.mark()
        yield self.method(mark, "step(self)", "require(self.active)", self.send(), *rest)
        if "threads" in self.features:
            yield self.thread()
        elif self.pick(0, 1):
            yield self.method(self.mark(), "turn(self)", self.update(), self.pick("require(self.active)", ""))
        if "initial states" in self.features:
            yield self.start()
        if "choices" in self.features:
            yield self.choice()
        if "messages" in self.features:
            store = self.pick("self.slot = value", "self.slot = value", "self.slot = sender", "")
            reply = self.pick("", "sender.ack()", "self.ack()")
            body = ["self.slot = value"] if self.resends else [store, self.statement(), reply]
            yield self.method("", "put(self, value, sender)", *body)
            yield "def receive(self, value, sender):\n    self.put(value, sender)"
            yield self.method("", "ack(self)", self.pick("self.sent = False", self.update()))
        if "crashes" in self.options and self.pick(0, 1):
            value = self.pick(f"int({self.condition()})", *self.options_of("choose", "choose((0, 2))"))
            yield block("def restart(self)", f"self.n = {value}")

    def classes(self):
        bodies = {"Node": [], "init": [], "Base": [], "Mixin": []}
        homes = [
            "Node",
            *self.options_of("inheritance", "Base"),
            *self.options_of("mixins", "Mixin", "Mixin"),
        ]
        fields = {"n": "0", "slot": "None", "sent": "False"}
        for part in self.parts("fields"):
            fields |= part
        for name, value in fields.items():
            hint = self.pick("", *self.options_of("durable", ": Durable[object]", ": Durable[object] | None"))
            home = self.pick(*homes, "init")
            bodies[home].append(f"{'self.' * (home == 'init')}{name}{hint} = {value}")
        for method in self.methods():
            bodies[self.pick(*homes)].append(method)
        init = block(
            "def __init__(self, active)", "self.active = active", *bodies["init"], *self.parts("init")
        )
        yield block("class Mixin", *bodies["Mixin"])
        yield block("class Base(Process)", *bodies["Base"])
        yield block(
            "class Node(Mixin, Base)", "peers: list['Node']", *self.parts("members"), init, *bodies["Node"]
        )
        if "inheritance" in self.features:
            override = self.method(
                self.pick("", "@may", "@will"), "step(self)", "super().step()", self.statement()
            )
            yield block("class Special(Node)", override)

    def members(self):
        classes = [self.pick("Node", *self.options_of("inheritance", "Special")) for _ in self.names]
        calls = [f"{cls}({index == 0 or self.pick(0, 0, 1) == 1})" for index, cls in enumerate(classes)]
        named = [f"{name}={call}" for name, call in zip(self.names, calls, strict=True)]
        group = [f"nodes=[{', '.join(calls)}]"]
        return (*(group if self.is_grouped else named), *self.options_of("shared", "memory=Memory()"))

    def predicate(self):
        """Return the parameters and the expression of a state predicate."""
        condition, name = self.condition(), self.pick("node1", *self.names)
        of_p, of_first, of_second = (
            condition.replace("self", subject) for subject in ("p", "node1", "node2")
        )
        return self.pick(
            (name, condition.replace("self", name)),
            ("p: Node", of_p),
            ("everyone: list[Node]", f"any({of_p} for p in everyone)"),
            *self.options_of("threads", ("node1", "node1.at == 'busy'")),
            *self.options_of(
                "bindings",
                ("node1: Node, node2: Node", f"{of_second} and not ({of_first})"),
                ("p: Node, node1, most", "p.n + node1.n > most"),
            ),
            *self.options_of("message properties", *self.message_predicates(of_p, of_first)),
        )

    def message_predicates(self, of_p, of_first):
        messages = "messages: list[InFlight]"
        link = "[m.arguments.get('value') for m in messages if (m.source, m.destination) == (str(p), str(q))]"
        return [
            (messages, "len(messages) > 1"),
            (f"node1, {messages}", f"not messages and ({of_first})"),
            (f"p: Node, {messages}", f"any(m.destination == str(p) for m in messages) and ({of_p})"),
            (f"p: Node, {messages}", "p.n + sum(m.source == str(p) for m in messages) > 1"),
            *[(f"p: Node, q: Node, {messages}", f"{link}[:1] == [2]")] * bool(self.options.get("ordered")),
        ]

    def system_step(self):
        """Return the expression of a step property of the whole system. Stuttering satisfies it."""
        first, last = ("nodes[0]", "nodes[-1]") if self.is_grouped else (self.names[0], self.names[-1])
        condition = self.condition("{0}")
        # A step property cannot follow a reference, so it takes the memory from the system.
        old, new = (
            condition.replace("{0}.memory", f"{side}.memory").replace("{0}", f"{side}.{last}")
            for side in ("before", "after")
        )
        return self.pick(
            f"({new}) or not ({old}) or before.{first}.n == 1",
            f"({old}) == ({new}) or before.{first}.n == after.{first}.n",
            f"after.{first}.n + after.{last}.n - before.{first}.n - before.{last}.n < most",
            *self.options_of(
                "threads",
                f"before.{first}.at != 'busy' or after.{first}.at == 'busy' or not ({new})",
                f"(before.{last}.at in ('busy',)) >= (after.{last}.at == 'busy') or after.{first}.n < 2",
            ),
            *self.options_of(
                "messages",
                f"len(after.in_flight) >= len(before.in_flight) or not ({new})",
                f"len(after.in_flight) <= len(before.in_flight) or before.{first}.n < 2",
            ),
        )

    def property(self, index):
        if self.resends:
            return "@s.eventually\n" + block(f"def claim{index}(node2)", f"return node2.slot == {1 - index}")
        kind = self.pick(
            "always",
            "always",
            "each_step",
            "sometimes",
            "eventually",
            "after",
            "always_eventually",
            "eventually_always",
            *self.options_of("system steps", *["system step"] * 6),
        )
        parameters, claim = self.predicate()
        if kind == "always":
            in_flight = ("message: InFlight", "message.method != 'ack' and message.arguments['value'] != 1")
            parameters, claim = self.pick(
                *[(parameters, f"not ({claim})")] * 3,
                *self.options_of("messages", in_flight),
                *self.options_of(
                    "message properties",
                    (
                        "message: InFlight, p: Node",
                        f"message.source != str(p) or not ({self.condition('p')})",
                    ),
                    ("node1, message: InFlight", "message.method != 'ack' or node1.n < 2"),
                ),
            )
        elif kind == "system step":
            kind, parameters, claim = "each_step", "before: System, after: System, most", self.system_step()
        elif kind == "each_step":
            condition = self.condition("{0}")
            if ".memory" in condition:  # a step property sees only its own process
                condition = "{0}.n == 1"
            parameters, claim = self.pick(
                (
                    "before: Node, after: Node",
                    f"{condition.format('after')} or not ({condition.format('before')})",
                ),
                *self.options_of(
                    "bindings", ("before: Node, after: Node, most", "after.n - before.n < most")
                ),
            )
        elif kind == "after":
            name = self.pick(*self.names)
            subject = "p" if parameters.startswith("p:") else name
            kind = f"eventually(after=lambda {subject}: not ({self.condition(subject)}))"
        else:
            claim = self.pick(claim, claim, f"not ({claim})")
        endings = [f"return {claim}", *self.options_of("assertions", f"assert {claim}", f"expect({claim})")]
        if kind != "sometimes":
            endings.append(f"return ({claim}) or 'it is not so'")
        return f"@s.{kind}\n" + block(f"def claim{index}({parameters})", self.pick(*endings))

    def program(self):
        limits = {name: limit for part in self.parts("limits") for name, limit in part.items()}
        if "messages" in self.features:
            limits["messages"] = self.pick(len(self.names) - 1, 2)
            limits |= self.pick({}, {}, {"copies": 1})
            if self.options.get("ordered"):
                limits |= self.pick({}, {"link": 1}, {"messages": 3}, {"messages": 4, "link": 3})
        members, deadlock = self.members(), self.pick(0, 0, 0, 1) == 1
        properties = "\n".join(self.property(index) for index in range(self.pick(1, 1, 2)))
        definitions = "\n".join(
            [IMPORTS, *filter(None, dict.fromkeys(self.parts("module"))), *self.classes()]
        )
        options = self.options | {"limits": limits}
        return Program(definitions, members, options, properties, deadlock, tuple(self.features))
