"""The driver conformance test behind ``seatrial driver check``.

It records random runs of three nodes with crashes and delayed, lost and duplicated messages. It then repeats
every request in the same process, in a new process and in different orders. This detects nondeterminism, and
state ids that omit part of a node's state.
"""

import json
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from random import Random
from typing import Any

from seatrial.real.driver import DriverClient
from seatrial.real.response import first_difference
from seatrial.support.printable import truncate

Message = dict[str, Any]

NODES = (1, 2, 3)
"""The smallest cluster that can commit while a node is down."""

WALKS, STEPS = 40, 60
"""A walk must be long enough to elect a leader and commit. Every request is sent six times in all, so the
product, 2,400, is kept small enough for a slow driver.
"""

FAULT_PROBABILITY, DELIVERY_PROBABILITY, DUPLICATE_PROBABILITY = 0.1, 0.8, 0.1
"""Most steps deliver a message, because frequent campaigns and crashes would prevent every commit."""

COMMON_EVENTS, RARE_EVENTS = ("campaign", "propose", "beat"), ("crash", "restart")


class ConformanceError(Exception):
    """The driver is nondeterministic or makes no progress, so it cannot be model-checked."""


def check_conformance(command: Sequence[str]) -> Iterator[str]:
    """Yield a line for each check that passes, and raise ConformanceError at the first failure."""
    driver = DriverClient(command)
    responses = _record_runs(driver)
    yield f"{driver.about()}: {len(responses)} requests in {WALKS} random runs of {len(NODES)} nodes"
    yield _check_progress(responses)
    resend(driver, responses, "when repeated", shuffled_requests(responses, 0))
    yield "States can be restored: every repeated request got the same response."
    resend(DriverClient(command), responses, "in another process", responses)
    yield "The driver is deterministic: a second process gave the same responses."
    for seed in range(3):
        circumstance = "when its state was first reached by another path, so the state id is incomplete"
        resend(DriverClient(command), responses, circumstance, shuffled_requests(responses, seed))
    yield f"State ids are consistent: {driver.states} states gave the same responses in every order tried."
    yield from _panic_warning(responses)


def _record_runs(driver: DriverClient) -> dict[str, Message]:
    """Perform random runs and return the responses, keyed by the JSON text of each request."""
    rng = Random(1)  # noqa: S311  # not cryptographic
    responses: dict[str, Message] = {}
    for _ in range(WALKS):
        states = dict.fromkeys(NODES, "")
        in_flight: list[Message] = []
        for _ in range(STEPS):
            events = RARE_EVENTS if rng.random() < FAULT_PROBABILITY else COMMON_EVENTS
            event: Message = {"do": rng.choice(events)}
            node = rng.choice(NODES)
            if in_flight and rng.random() < DELIVERY_PROBABILITY:
                message = rng.choice(in_flight)
                if rng.random() < 1 - DUPLICATE_PROBABILITY:
                    in_flight.remove(message)
                node, event = message["to"], {"do": "receive", "message": message}
            request = {"state": states[node], "id": node, "peers": len(NODES), **event, "value": "v"}
            response = driver.request(request)
            line = json.dumps(request)
            _check_same(line, responses.setdefault(line, response), response, "when repeated")
            if "panic" in response:
                break
            states[node] = response.get("state", states[node])
            in_flight += response.get("sends") or []
    return responses


def _check_progress(responses: Mapping[str, Message]) -> str:
    views = [response["view"] for response in responses.values() if "view" in response]
    commit = max((view["commit"] for view in views), default=0)
    if not any(view["role"] == "leader" for view in views):
        problem = "No leader was ever elected."
    elif not commit:
        problem = "Leaders were elected, but nothing was ever committed."
    else:
        return f"Leaders are elected, and up to {commit} {'entry' if commit == 1 else 'entries'} committed."
    raise ConformanceError(" ".join((problem, *_panic_warning(responses))))


def _panic_warning(responses: Mapping[str, Message]) -> Iterator[str]:
    panics = [(line, response["panic"]) for line, response in responses.items() if "panic" in response]
    if panics:
        request, panic = panics[0]
        times = "once" if len(panics) == 1 else f"{len(panics)} times"
        shown = truncate(request.strip())
        yield f"Warning: the code panicked {times}, first with {panic!r}; the request was {shown}"


def shuffled_requests(responses: Mapping[str, Message], seed: int) -> Iterator[str]:
    """Yield the requests in random order, each after a request that produces its starting state."""
    rng = Random(seed)  # noqa: S311  # not cryptographic
    waiting = defaultdict(list)
    for line in responses:
        waiting[json.loads(line)["state"]].append(line)
    ready = waiting.pop("")
    while ready:
        line = ready.pop(rng.randrange(len(ready)))
        yield line
        ready += waiting.pop(responses[line].get("state", ""), ())


def resend(
    driver: DriverClient, responses: Mapping[str, Message], circumstance: str, order: Iterable[str]
) -> None:
    """Resend requests in `order`, and raise ConformanceError if a response differs from the recording."""
    for line in order:
        _check_same(line, responses[line], driver.request(json.loads(line)), circumstance)


def _check_same(line: str, before: Message, after: Message, circumstance: str) -> None:
    if before != after:
        raise ConformanceError(
            f"A request got a different response {circumstance}: {first_difference(before, after)}; "
            f"the request was {truncate(line.strip())}"
        )
