"""ST-7SWTVA4Z7H: after step 1 b waits, and from then on and for ever, b has not got the lock.

Written by: seatrial show TRACE --format pytest. Once it is no longer so, say so: STILL_THERE = False.
"""

from checker.replay import NotPossible, replay
from checker.trace import Trace, read, trace_id

STILL_THERE = True

TRACE = {'id': 'ST-7SWTVA4Z7H',
 'scenario': 'lock:weak',
 'parameters': {},
 'mutant': None,
 'property': 'who-waits-gets-it',
 'finding': 'after step 1 b waits, and from then on and for ever, b has not got the lock',
 'actions': [{'kind': 'ask', 'parts': [['b', {'type': 'Do', 'what': 'ask'}]]},
             {'kind': 'ask', 'parts': [['a', {'type': 'Do', 'what': 'ask'}]]},
             {'kind': 'take',
              'parts': [['a', {'type': 'Do', 'what': 'take'}],
                        ['lock', {'type': 'Do', 'what': 'take'}]]},
             {'kind': 'release',
              'parts': [['a', {'type': 'Do', 'what': 'release'}],
                        ['lock', {'type': 'Do', 'what': 'release'}]]}],
 'steps': [],
 'loop': 1,
 'returns': None,
 'fair': True}


def trace() -> Trace:
    """Return the trace; raise if it is not the one that its id names."""
    return read(TRACE, "the trace of this test")


def finding() -> str | None:
    """Run the trace on the model as it is now: what is wrong, or None; a step may be possible no longer."""
    try:
        return replay(trace()).finding
    except NotPossible:
        return None


def test_st_7swtva4z7h_has_its_id() -> None:
    """The id follows from the scenario, the parameters, the mutant and the actions."""
    told = trace()
    assert "ST-7SWTVA4Z7H" == trace_id(told.scenario, told.parameters, told.mutant, told.actions)


def test_st_7swtva4z7h() -> None:
    """lock:weak breaks the promise who-waits-gets-it in 4 steps."""
    assert finding() == ('after step 1 b waits, and from then on and for ever, b has not got the lock' if STILL_THERE else None)
