"""Random models whose steps and properties use nested containers. A seed determines each."""

from random import Random

PRELUDE = """
import copy
from dataclasses import dataclass, field, replace
from seatrial import Durable, Process, Shared, System, UnorderedDict, choose, initially, may
from seatrial import require, scenario, timeout

@dataclass
class Job:
    phase: int = 0
    tags: set = field(default_factory=set)

    def advance(self):
        self.phase = 1 - self.phase
"""

FIELDS = {
    "grid": "[[0], [1]]",
    "table": "{'a': {'v': 0}}",
    "jobs": "UnorderedDict({0: Job()})",
    "pair": "([0], {'n': 0})",
    "log": "[]",
}

STATEMENTS = {
    "grid": [
        "S.grid[I][0] = 1 - S.grid[I][0]",
        "S.grid[I][0] = S.grid[-1][0]",
        "S.grid[I][0] = B",
        "S.grid[I] = [B]",
        "S.grid[0], S.grid[1] = S.grid[1], S.grid[0]",
        "S.grid.reverse()",
        "row = S.grid[I]; S.grid = [[B], row]; row[0] = 1 - row[0]",
        "S.grid[S.grid[I][0]][0] = B",
        "choose(S.grid)[0] = B",
        "S.grid[I] = copy.copy(S.grid[0])",
    ],
    "table": [
        "S.table.setdefault(K, {'v': 0})['v'] = B",
        "S.table[K] = {'v': B}",
        "S.table.pop(K, None)",
        "require(K in S.table); del S.table[K]",
        "require(K in S.table); S.table[K] = S.table.pop(K)",
        "require('a' in S.table); S.table['b'] = S.table.pop('a')",
        "S.table[choose(S.table)]['v'] = B",
        "for item in S.table.values(): item['v'] = B",
        "S.table = {key: dict(item) for key, item in S.table.items() if item['v']}",
        "S.table.update({K: {'v': B}})",
    ],
    "jobs": [
        "S.jobs[I] = Job(B)",
        "del S.jobs[choose(S.jobs)]",
        "S.jobs[choose(S.jobs)].advance()",
        "S.jobs[choose([key for key in S.jobs if not S.jobs[key].phase])].phase = 1",
        "S.jobs[choose(S.jobs)].tags ^= {0}",
        "for job in S.jobs.values(): job.phase = B",
        "require(0 in S.jobs); S.jobs[1] = copy.deepcopy(S.jobs[0])",
        "require(I in S.jobs); S.jobs[I] = replace(S.jobs[I], phase=B)",
    ],
    "pair": [
        "items, counts = S.pair; counts['n'] = items[0]",
        "S.pair[0][0] = B",
        "S.pair = ([B], S.pair[1])",
    ],
    "log": [
        "S.log.append([B])",
        "require(S.log); S.log.pop(0)",
        "require(S.log); S.log[-1][0] = B",
        "S.log = S.log[1:]",
        "S.log += [[B]]",
    ],
}

ALIASES = {"grid": "S.grid[0] = S.grid[1]", "log": "require(S.log); S.log.append(S.log[0])"}

BITS = {
    "grid": ["S.grid[I][0]", "int(S.grid[0] == S.grid[1])", "int([1] in S.grid)", "max(S.grid)[0]"],
    "table": ["int(K in S.table)", "S.table.get(K, {'v': 1})['v']", "int([*S.table] == ['b', 'a'])"],
    "jobs": [
        "len(S.jobs) % 2",
        "int(any(job.phase for job in S.jobs.values()))",
        "int(S.jobs.get(0) == Job())",
    ],
    "pair": ["S.pair[0][0]", "S.pair[1]['n']"],
    "log": ["len(S.log) % 2", "sum(entry[0] for entry in S.log) % 2"],
}

FAULTS = [
    "",
    "crashes=1",
    "stops=1",
    "losses=1",
    "duplicates=1, merge_messages=True",
    "cuts=1",
    "ordered=True",
    "ordered=True, losses=1",
    "anonymous_messages=True",
]


class Generator:
    def __init__(self, seed):
        self.random = Random(seed)  # noqa: S311  # not for secrets
        self.fields = self.random.sample(sorted(FIELDS), 2)

    def fill(self, text, owner):
        """Replace S by the owner of the fields, and I, K and B by an index, a key and a bit."""
        pick = self.random.choice
        while "B" in text:
            text = text.replace("B", pick(["0", "1", self.bit(), self.bit()]), 1)
        return text.replace("I", pick("01")).replace("K", pick(["'a'", "'b'"])).replace("S.", f"{owner}.")

    def bit(self):
        return self.random.choice(BITS[self.random.choice(self.fields)])

    def statement(self, owner):
        field = self.random.choice(self.fields)
        is_alias = field in ALIASES and self.random.random() < 0.04
        return self.fill(ALIASES[field] if is_alias else self.random.choice(STATEMENTS[field]), owner)

    def actions(self, owner, count):
        marks = self.random.choices(["may", "timeout"], [5, 1], k=count)
        return "".join(
            f"    @{mark}\n    def act{number}(self):\n        {self.statement(owner)}\n"
            for number, mark in enumerate(marks)
        )

    def source(self):
        fields = "".join(f"    {name} = {FIELDS[name]}\n" for name in self.fields)
        limits = {"store.log": 2} if "log" in self.fields else {}
        start = ""
        if self.random.random() < 0.5:
            faults = self.random.choice(FAULTS[:3])
            classes = (
                f"class Store(Shared):\n{fields}class Worker(Process):\n    store: Store\n    seen = 0\n"
            )
            classes += self.actions("self.store", 3)
            classes += f"    @may\n    def look(self):\n        self.seen = {self.fill('B', 'self.store')}\n"
            processes = "workers=[Worker(), Worker()]"
        else:
            faults = self.random.choice(FAULTS)
            limits["link" if "ordered" in faults else "messages"] = 2
            if self.random.random() < 0.3:
                start = "    @initially\n    def start(self):\n        self.seen = choose([1, 0])\n"
            classes = f"class Store(Process):\n{fields}{self.actions('self', 3)}"
            classes += f"    def put(self, bit):\n        if bit: return\n        {self.statement('self')}\n"
            classes += f"class Worker(Process):\n    store: Store\n    seen = 0\n{start}"
            classes += "    @may\n    def send(self):\n        self.store.put(self.seen)\n"
            classes += "        self.seen = 1 - self.seen\n"
            processes = "workers=[Worker()]"
        bits = [self.fill(self.bit(), "store") for _ in range(4)]
        before, after = (self.fill("B", "S").replace("S.", f"{side}.") for side in ("before", "after"))
        claim = f"[{', '.join(bits)}] != {self.random.choices([0, 1], k=4)}"
        return (
            f"{PRELUDE}{classes}"
            f"@scenario\ndef model():\n"
            f"    return System(store=Store(), {processes}, limits={limits}, {faults})\n"
            f"@model.always\ndef claim(store):\n    return {claim}\n"
            f"@model.sometimes\ndef witness(store):\n    return {bits[0]} == {self.random.choice('01')}\n"
            f"@model.each_step\ndef step(before: Store, after: Store):\n"
            f"    return {before} - {after} < {self.random.choice([1, 2, 2, 2])}\n"
        )


def nested_program(seed):
    """Return the source of a module with a scenario named `model`."""
    return Generator(seed).source()


def live_program(seed):
    """Return the source of a smaller model with liveness properties, and often several initial states."""
    generator = Generator(seed)
    generator.fields = generator.random.sample(["grid", "jobs", "pair"], 1)
    pick = generator.random.choice
    [field] = generator.fields
    marks = ["may", "will", "will", "will(strong=True)"]
    faults = pick(FAULTS)
    start = pick(
        ["pass", "self.count = choose([1, 0])", generator.statement("self.store") + "; self.count = 1"]
    )
    goal = pick(["eventually", "always_eventually", "eventually_always"])
    return f"""{PRELUDE}from seatrial import will
class Store(Shared):
    {field} = {FIELDS[field]}

class Worker(Process):
    store: Store
    sink: "Sink"
    count = 0

    @initially
    def start(self):
        {"pass" if "require" in start else start}

    @{pick(marks)}
    def work(self):
        {generator.statement("self.store")}

    @{pick(marks)}
    def send(self):
        require(self.count < {pick("123")})
        self.count += 1
        self.sink.put({pick(["0", "self.count % 2"])})

class Sink(Process):
    store: Store

    @initially
    def start(self):
        {generator.statement("self.store") if field != "jobs" else "pass"}

    def put(self, bit):
        if bit: return
        {generator.statement("self.store")}

@scenario
def model():
    limits = {{"worker.count": {pick("23")}}}
    return System(store=Store(), worker=Worker(), sink=Sink(), limits=limits, {faults})

@model.{goal}
def goal(store):
    return {generator.fill(generator.bit(), "store")} == {pick("01")}

@model.eventually
def sends(worker):
    return worker.count > 0
"""
