"""ST-2PAWDJDPDQ: n1 and n3 were both elected in term 1.

Written by: seatrial show TRACE --format pytest. Once the mutant is corrected, say so: STILL_THERE = False.
"""

from seatrial import NotPossible, replay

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


def test_st_2pawdjdpdq() -> None:
    """raft with the mutant vote-twice violates election-safety in 6 steps."""
    try:
        finding = replay(TRACE).finding
    except NotPossible:  # the model does not take one of its steps any more
        finding = None
    assert finding == ('n1 and n3 were both elected in term 1' if STILL_THERE else None)
