from seatrial import check


def test_raft_survives_a_crash():
    check("raft", crashes=1, deepen=False)


def test_votes_must_be_on_disk():
    check("raft", mutant="vote-not-persisted", violates="one-vote-per-term")
