"""ST-P3X6CSG26K: n3 leads term 2 without v1 (term 1) at index 1, committed in term 1 (as n1 knows).

Written by: seatrial show TRACE --format pytest. Once the mistake is mended, say so: STILL_THERE = False.
"""

from checker.replay import NotPossible, replay
from checker.trace import Trace, read, trace_id

STILL_THERE = True

TRACE = {'id': 'ST-P3X6CSG26K',
 'scenario': 'raft',
 'parameters': {'servers': 3,
                'terms': 2,
                'entries': 1,
                'batch': 1,
                'down': 0,
                'requests': 1,
                'crashes': 0,
                'losses': 0,
                'duplicates': 0,
                'cuts': 0,
                'in-flight': 2,
                'copies': 1},
 'mutant': 'my_module:EveryLogWillDo',
 'property': 'leader-completeness',
 'finding': 'n3 leads term 2 without v1 (term 1) at index 1, committed in term 1 (as n1 knows)',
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
                          'source': 'n1',
                          'destination': 'n3',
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
             {'kind': 'deliver',
              'message': {'type': 'Message',
                          'source': 'n3',
                          'destination': 'n1',
                          'payload': {'type': 'RequestVoteResponse',
                                      'term': 1,
                                      'vote_granted': True}}},
             {'kind': 'request',
              'parts': [['environment', {'type': 'Ask', 'number': 1}],
                        ['n1', {'type': 'ClientRequest', 'value': 'v1'}]]},
             {'kind': 'send', 'parts': [['n1', {'type': 'SendAppendEntries', 'peer': 'n2'}]]},
             {'kind': 'deliver',
              'message': {'type': 'Message',
                          'source': 'n1',
                          'destination': 'n2',
                          'payload': {'type': 'AppendEntries',
                                      'term': 1,
                                      'prev_log_index': 0,
                                      'prev_log_term': 0,
                                      'entries': [{'type': 'Entry', 'term': 1, 'value': 'v1'}],
                                      'leader_commit': 0}}},
             {'kind': 'deliver',
              'message': {'type': 'Message',
                          'source': 'n2',
                          'destination': 'n1',
                          'payload': {'type': 'AppendEntriesResponse',
                                      'term': 1,
                                      'success': True,
                                      'match_index': 1}}},
             {'kind': 'time-out', 'parts': [['n3', {'type': 'ElectionTimeout'}]]},
             {'kind': 'deliver',
              'message': {'type': 'Message',
                          'source': 'n3',
                          'destination': 'n1',
                          'payload': {'type': 'RequestVote',
                                      'term': 2,
                                      'last_log_index': 0,
                                      'last_log_term': 0}}},
             {'kind': 'deliver',
              'message': {'type': 'Message',
                          'source': 'n1',
                          'destination': 'n3',
                          'payload': {'type': 'RequestVoteResponse',
                                      'term': 2,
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


def test_st_p3x6csg26k_has_its_id() -> None:
    """The id follows from the scenario, the parameters, the mutant and the actions."""
    told = trace()
    assert "ST-P3X6CSG26K" == trace_id(told.scenario, told.parameters, told.mutant, told.actions)


def test_st_p3x6csg26k() -> None:
    """raft with the mutant my_module:EveryLogWillDo violates leader-completeness in 12 steps."""
    assert finding() == ('n3 leads term 2 without v1 (term 1) at index 1, committed in term 1 (as n1 knows)' if STILL_THERE else None)
