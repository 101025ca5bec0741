"""ST-7SWTVA4Z7H: after step 1 b waits, and from then on and for ever, b has not got the lock.

Written by: seatrial show TRACE --format pytest. Once it is no longer so, say so: STILL_THERE = False.
"""

from importlib import import_module

from seatrial import NotPossible, replay

import_module('lock')  # its trace names it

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


def test_st_7swtva4z7h() -> None:
    """lock:weak violates the liveness property who-waits-gets-it in 4 steps."""
    try:
        finding = replay(TRACE).finding
    except NotPossible:  # the model does not take one of its steps any more
        finding = None
    assert finding == ('after step 1 b waits, and from then on and for ever, b has not got the lock' if STILL_THERE else None)
