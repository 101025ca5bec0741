"""ST-2PAWDJDPDQ: n1 and n3 were both elected in term 1.

Written by: seatrial show TRACE --format pytest. Once the mistake is mended, say so: STILL_THERE = False.
"""

from checker.replay import NotPossible, replay
from checker.trace import Trace, read, trace_id

STILL_THERE = True

TRACE = {'id': 'ST-2PAWDJDPDQ',
 'scenario': 'raft',
 'parameters': {'servers': 3,
                'terms': 1,
                'entries': 0,
                'batch': 1,
                'down': 0,
                'requests': 0,
                'crashes': 0,
                'losses': 0,
                'duplicates': 0,
                'cuts': 0,
                'in-flight': None,
                'copies': 1},
 'mutant': 'vote-twice',
 'property': 'election-safety',
 'finding': 'n1 and n3 were both elected in term 1',
 'actions': [{'kind': 'time-out', 'parts': [['n1', {'type': 'ElectionTimeout'}]]},
             {'kind': 'deliver',
              'message': {'type': 'Message',
                          'source': 'n1',
                          'destination': 'n2',
                          'payload': {'type': 'RequestVote',
                                      'term': 1,
                                      'last_log_index': 0,
                                      'last_log_term': 0}}},
             {'kind': 'deliver',
              'message': {'type': 'Message',
                          'source': 'n2',
                          'destination': 'n1',
                          'payload': {'type': 'RequestVoteResponse',
                                      'term': 1,
                                      'vote_granted': True}}},
             {'kind': 'time-out', 'parts': [['n3', {'type': 'ElectionTimeout'}]]},
             {'kind': 'deliver',
              'message': {'type': 'Message',
                          'source': 'n3',
                          'destination': 'n1',
                          'payload': {'type': 'RequestVote',
                                      'term': 1,
                                      'last_log_index': 0,
                                      'last_log_term': 0}}},
             {'kind': 'deliver',
              'message': {'type': 'Message',
                          'source': 'n1',
                          'destination': 'n3',
                          'payload': {'type': 'RequestVoteResponse',
                                      'term': 1,
                                      'vote_granted': True}}}],
 'steps': []}


def trace() -> Trace:
    """Return the trace; raise if it is not the one that its id names."""
    return read(TRACE, "the trace of this test")


def finding() -> str | None:
    """Run the trace on the model as it is now: what is wrong, or None; a step may be possible no longer."""
    try:
        return replay(trace()).finding
    except NotPossible:
        return None


def test_st_2pawdjdpdq_has_its_id() -> None:
    """The id follows from the scenario, the parameters, the mutant and the actions."""
    told = trace()
    assert "ST-2PAWDJDPDQ" == trace_id(told.scenario, told.parameters, told.mutant, told.actions)


def test_st_2pawdjdpdq() -> None:
    """raft with the mutant vote-twice violates election-safety in 6 steps."""
    assert finding() == ('n1 and n3 were both elected in term 1' if STILL_THERE else None)
