"""The message of a lasso says "for ever" only of what is so in every state that it speaks of."""

import json

import pytest
from outcomes import search

from seatrial import Process, System, replay, require, scenario, will
from seatrial.checker.check import check
from seatrial.checker.trace.file import serialize
from seatrial.stored.migrations import former_wording


class Counter(Process):
    """Counts to 2, and then stops or alternates between 2 and 3."""

    spins: bool
    n = 0

    @will
    def step(self):
        require(self.n < 2 or self.spins)
        self.n = 2 if self.n == 3 else self.n + 1


def nine(counter):
    return counter.n == 9 or f"n is {counter.n}"


def zero(counter):
    return counter.n == 0 or f"n is {counter.n}"


def one(counter):
    return counter.n == 1 and "n became 1"


STOPS, SPINS = "from some time on and for ever, n is 2", "again and again, for ever, n is 2"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("spins", "properties", "message", "former"),
    [
        (False, {"eventually": nine}, f"the goal is never reached; {STOPS}", "from the beginning and"),
        (True, {"eventually": nine}, f"the goal is never reached; {SPINS}", "from the beginning and"),
        (False, {"always_eventually": zero}, STOPS, "from some time on and"),
        (
            True,
            {"always_eventually": zero},
            f"from some time on the goal is never reached; {SPINS}",
            "from some time on and",
        ),
        (
            False,
            {"eventually_always": zero},
            f"from step 1 on the goal is never reached; {STOPS}",
            "from step 1 on and",
        ),
        (
            False,
            {"eventually_always": lambda counter: counter.n < 2 or "n is 2"},
            "from step 2 on and for ever, n is 2",
            "from step 2 on and",
        ),
    ],
)
def test_message(spins, properties, message, former):
    found = search(lambda: System(counter=Counter(spins=spins)), **properties).result.violation.message
    assert (message, f"{former} for ever, n is 2") == (found, former_wording(found))


def test_message_with_a_trigger():
    found = search(
        lambda: System(counter=Counter(spins=False)), eventually=nine, after=one
    ).result.violation.message
    trigger = "after step 1 “nine” of counter is called for"
    assert f"{trigger}, and the goal is never reached; {STOPS}" == found
    assert f"{trigger}, and from then on and for ever, n is 2" == former_wording(found)


@scenario
def quitter():
    return System(counter=Counter(spins=False))


quitter.eventually(nine)


def test_a_generated_test_of_an_earlier_release_still_passes():
    trace = check(quitter).trace
    former = "from the beginning and for ever, n is 2"
    replayed = replay(json.loads(serialize(trace)) | {"finding": former})
    assert (former, trace.finding) == (replayed.finding, replayed.trace.finding)
