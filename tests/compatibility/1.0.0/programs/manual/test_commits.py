# test_commits.py
from seatrial import check


def commits_are_in_the_log(cluster):
    for server in cluster.servers:
        assert server.commit_index <= len(server.log)


def terms_only_grow(before, after):
    return all(new.term >= old.term for old, new in zip(before.servers, after.servers))


def test_raft():
    check("raft", properties=[commits_are_in_the_log, terms_only_grow], deepen=False)
