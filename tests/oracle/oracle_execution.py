"""One run of a model on live objects: its state and its steps. Nothing is ever saved or restored."""

import inspect
import re
from collections import Counter, deque
from enum import Enum
from functools import cache, reduce
from itertools import combinations, product
from math import inf
from types import BuiltinFunctionType, FunctionType
from typing import Literal, get_args, get_origin

from oracle_api import (
    InFlight,
    Member,
    Process,
    Undecided,
    clone,
    hints,
    member_class,
    require,
    set_running,
    signature,
)
from oracle_threads import Thread

ATOMS = int | str | bytes | float | range | Enum | type | FunctionType | BuiltinFunctionType | None


def attributes(value):
    slots = [
        name for cls in type(value).__mro__ if cls is not Member for name in vars(cls).get("__slots__", ())
    ]
    return getattr(value, "__dict__", {}) | {name: getattr(value, name) for name in slots}


def is_mutable(value):
    is_frozen = hasattr(value, "__dataclass_params__") and value.__dataclass_params__.frozen
    return not (is_frozen or isinstance(value, ATOMS | tuple | frozenset | Member) or type(value) is object)


def describe(value, seen):
    """Return a hashable description of the types, the contents and the aliasing in a value."""
    if isinstance(value, Member):
        return value._name
    if isinstance(value, ATOMS) or type(value) is object:
        return type(value), value
    if id(value) in seen:
        return seen[id(value)][0]
    if is_mutable(value):
        seen[id(value)] = len(seen), value  # the reference keeps the id from being reused
    items = ()
    if isinstance(value, set | frozenset):
        items = frozenset(describe(item, {}) for item in value)
    elif isinstance(value, dict):
        items = tuple((describe(key, seen), describe(item, seen)) for key, item in value.items())
    elif isinstance(value, list | tuple | deque):
        items = tuple(describe(item, seen) for item in value)
    return type(value), items, _describe_attributes(value, seen)


def _describe_attributes(value, seen):
    """Attribute order counts for helpers. The programs vary it only where they also observe it."""
    pairs = attributes(value).items()
    if isinstance(value, Member):
        pairs = sorted(pairs)
    return tuple((name, describe(item, seen)) for name, item in pairs)


@cache
def actions(cls):
    """Map the name of each action to "may", "will", "strong" or "timeout"."""
    return {name: mode for name, mode in _marks(cls).items() if mode != "initially"}


@cache
def _marks(cls):
    members = (item for base in reversed(cls.__mro__) for item in vars(base).items())
    return {name: member.mode for name, member in members if hasattr(member, "mode")}


@cache
def _thread_name(cls):
    return next((name for name in actions(cls) if inspect.isgeneratorfunction(getattr(cls, name))), None)


@cache
def _durable_fields(cls):
    names = {name for name, hint in hints(cls).items() if "'durable'" in repr(hint)}
    for base in cls.__mro__:
        if base not in Process.__mro__ and "__init__" in vars(base):
            names.update(re.findall(r"self\.(\w+): Durable", inspect.getsource(base.__init__)))
    return names


class Execution:
    """The state after a path, which begins with the step "start".

    A path pairs each step with the indexes of the options that it chooses. A step is the name of one of the
    methods below, followed by its arguments.
    """

    def __init__(self, scenario, path):
        self.system = scenario.build(**scenario.parameters)
        self.named = scenario.parameters | self.system.named
        self.members, self.budgets = self.system.members, dict(self.system.allowed)
        self.quotas = {}
        for fault, owners in self.system.allowed.items():
            if isinstance(owners, dict):
                self.quotas |= {(fault, owner): number for owner, number in owners.items()}
                processes = [name for name, member in self.members.items() if isinstance(member, Process)]
                self.budgets[fault] = inf if any(self._has_quota(fault, name) for name in processes) else 0
        self.messages, self.stopped, self.down, self.threads = [], set(), set(), {}
        self.running, self.has_sent, self.picks = None, False, []
        self.without_peers = {name: [] for name in self.members}
        for name, member in self.members.items():
            member._name, member._execution = name, self
            for field, hint in hints(type(member)).items():
                if member_class(hint) and field not in vars(member):
                    others = [other for other in self.instances(member_class(hint)) if other is not member]
                    setattr(member, field, get_origin(hint)(others) if get_origin(hint) else others[0])
                    self.without_peers[name] += [] if others else [field]
            self._start_thread(member)
        if self.budgets["crashes"]:
            self.initial = {name: clone(attributes(member)) for name, member in self.members.items()}
        set_running(self)
        for step, picks in path:
            self.take(step, picks)

    def instances(self, cls):
        return [member for member in self.members.values() if isinstance(member, cls)]

    def local_state(self, name):
        """Return a value that changes if a step changes one process."""
        thread = describe(self.threads[name].state(), {}) if name in self.threads else None
        return _describe_attributes(self.members[name], {}), thread, name in self.stopped

    def state(self):
        """Return a value that is equal for two executions exactly if they are in the same state."""
        seen = {}
        fields = tuple(_describe_attributes(member, seen) for member in self.members.values())
        threads = tuple(describe(thread.state(), seen) for thread in self.threads.values())
        if self.system.ordered:
            network = tuple(describe(message, {}) for message in sorted(self.messages, key=_link))
        else:
            network = frozenset(self._copies().items())
        return (
            fields,
            threads,
            network,
            frozenset(self.stopped),
            frozenset(self.down),
            *self.budgets.values(),
            *self.quotas.values(),
        )

    def exceeded_limits(self):
        limits = self.system.limits.items()
        return {name for name, limit in limits if any(size > limit for size in self._sizes(name))}

    def _sizes(self, limit):
        if limit == "link":
            return Counter(map(_link, self.messages)).values()
        if limit in {"messages", "copies"}:
            return self._copies().values() if limit == "copies" else [len(self.messages)]
        owner, *path = limit.split(".")
        owners = self.system.named.get(owner) or [
            member
            for member in self.members.values()
            if owner in [cls.__name__ for cls in type(member).__mro__]
        ]
        values = [reduce(getattr, path, member) for member in (owners if type(owners) is list else [owners])]
        return [value or 0 if isinstance(value, int | float | None) else len(value) for value in values]

    def _copies(self):
        return Counter(describe(message, {}) for message in self.messages)

    def _start_thread(self, process):
        if name := _thread_name(type(process)):
            self.threads[process._name] = Thread(getattr(process, name))

    def post(self, destination, method, /, *args, **kwargs):
        bound = signature(getattr(type(destination), method)).bind(destination, *args, **kwargs)
        arguments = clone(dict(list(bound.arguments.items())[1:]))
        message = InFlight(method, arguments, self.running._name, destination._name)
        self.has_sent = True
        if not (self.system.merge_messages and describe(message, {}) in self._copies()):
            self.messages.append(message)

    def candidates(self):
        """Yield the steps to try, deliveries first."""
        keys = [_link(message) if self.system.ordered else describe(message, {}) for message in self.messages]
        heads = [index for index, key in enumerate(keys) if key not in keys[:index]]
        names = [process._name for process in self.instances(Process)]
        alive = [name for name in names if name not in self.stopped]
        yield from (("deliver", index) for index in heads)
        for name in alive:
            for action in actions(type(self.members[name])):
                yield from (("act", name, action, *choice) for choice in self.choices(name, action))
        sides = [side for size in range(1, len(names)) for side in combinations(names[1:], size)]
        targets = {
            "crashes": [name for name in alive if self._has_quota("crashes", name)],
            "stops": [name for name in alive if self._has_quota("stops", name)],
            "losses": self._distinct_losses() if self.system.ordered else heads,
            "duplicates": heads,
            "cuts": [link for link in map(frozenset, combinations(names, 2)) if link not in self.down],
            "partitions": [] if self.down else sides,
        }
        yield from ((fault, target) for fault in targets if self.budgets[fault] for target in targets[fault])
        if self.system.allowed["cuts"]:
            yield from (("repair", {link}) for link in self.down)
        if self.system.allowed["partitions"] and self.down:
            yield "repair", set(self.down)

    def _distinct_losses(self):
        """Return the indexes of the messages that differ from their predecessor on the link."""
        latest, indexes = {}, []
        for index, message in enumerate(self.messages):
            if latest.get(_link(message)) != describe(message, {}):
                indexes.append(index)
            latest[_link(message)] = describe(message, {})
        return indexes

    def _quota_keys(self, fault, name):
        return [
            (kind, owner)
            for kind, owner in self.quotas
            if kind == fault
            and owner in {name, *(base.__name__ for base in type(self.members[name]).__mro__)}
        ]

    def _has_quota(self, fault, name):
        left = [self.quotas[key] for key in self._quota_keys(fault, name)]
        return not isinstance(self.system.allowed[fault], dict) or min(left, default=0) > 0

    def choices(self, name, action):
        """Return every pair of process arguments (by name) and other arguments."""
        processes, values = [], []
        for parameter, hint in hints(getattr(type(self.members[name]), action)).items():
            if member_class(hint):
                processes.append([(parameter, p._name) for p in self.instances(hint) if p._name != name])
            elif parameter != "return":
                domain = (
                    get_args(hint) if get_origin(hint) is Literal else (False, True) if hint is bool else hint
                )
                values.append([(parameter, value) for value in domain])
        return product(product(*processes), product(*values))

    def lacks_peers(self, name, action):
        """Return whether an action mentions a field that was filled in with no process."""
        source = inspect.getsource(getattr(type(self.members[name]), action))
        return any(re.search(rf"self\.{field}\b", source) for field in self.without_peers[name])

    def pick(self, options):
        """Return the option that the path selects. Equal options count once, unless they are mutable."""
        if isinstance(options, set | frozenset):
            options = sorted(options, key=lambda option: repr(describe(option, {})))
        distinct = {}
        for option in options:
            mutable_parts = {}
            description = describe(option, mutable_parts)
            distinct.setdefault((description, id(option) if mutable_parts else None), option)
        if not self.picks:
            raise Undecided(len(distinct))
        return list(distinct.values())[self.picks.pop(0)]

    def take(self, step, picks):
        kind, *arguments = step
        self.has_sent, self.picks = False, list(picks)
        if kind in self.budgets:
            self.budgets[kind] -= 1
            for key in self._quota_keys(kind, arguments[0]):
                self.quotas[key] -= 1
        getattr(self, kind)(*arguments)
        self.running = None

    def start(self):
        for name, member in self.members.items():
            for method, mode in _marks(type(member)).items():
                if mode == "initially":
                    self.act(name, method, *self.pick(self.choices(name, method)))

    def act(self, name, action, processes, values):
        self.running = self.members[name]
        if action == _thread_name(type(self.running)):
            self.threads[name].step()
        else:
            getattr(self.running, action)(**{key: self.members[p] for key, p in processes}, **dict(values))

    def deliver(self, index):
        self._handle(self.messages.pop(index))

    def duplicates(self, index):
        self._handle(clone(self.messages[index]))

    def can_arrive(self, message):
        return message.destination not in self.stopped and frozenset(_link(message)) not in self.down

    def handler(self, message):
        return f"{type(self.members[message.destination]).__name__}.{message.method}"

    def _handle(self, message):
        require(self.can_arrive(message))
        self.running = self.members[message.destination]
        getattr(self.running, message.method)(**message.arguments)

    def losses(self, index):
        del self.messages[index]

    def crashes(self, name):
        process = self.running = self.members[name]
        initial = self.initial[name]
        durable = {field: getattr(process, field) for field in _durable_fields(type(process))}
        survivors = {id(initial[field]): durable[field] for field in durable if is_mutable(initial[field])}
        vars(process).clear()
        for field, value in (clone(initial, survivors) | durable).items():
            setattr(process, field, value)
        self._start_thread(process)
        if hasattr(process, "restart"):
            process.restart()

    def stops(self, name):
        self.stopped.add(name)

    def cuts(self, link):
        self.down.add(link)

    def partitions(self, side):
        others = [process._name for process in self.instances(Process) if process._name not in side]
        self.down = set(map(frozenset, product(side, others)))

    def repair(self, links):
        self.down -= links


def _link(message):
    return message.source, message.destination
