"""Turn a Z3 solution of `Histories` into a scripted run of the Raft model.

A solution gives each term's leader, voters and final logs. `Plan` reproduces them with the verbs of a
`Cluster`, term by term, and asserts that the model ends with the expected logs. So an answer of "possible"
does not depend on the encoding being right.
"""

from collections.abc import Sequence

import z3
from attrs import frozen

from seatrial.model.raft.messages import AppendEntries
from seatrial.scripting.cluster import Cluster
from seatrial.support.text import Identifier, say
from seatrial.teaching.logs.histories import Counts, Formula, Histories
from seatrial.teaching.logs.question import Log, format_logs, holds, rank


def log_of(cluster: Cluster, name: str) -> Log:
    return tuple(entry.term for entry in cluster.view[name].log)


def logs_of(cluster: Cluster) -> dict[str, Log]:
    return {str(name): log_of(cluster, name) for name in cluster.view.members()}


def voters_for(candidate: str, logs: dict[str, Log]) -> list[str]:
    """Return the servers whose logs are at most as up to date as the candidate's, including the candidate."""
    return [name for name, log in logs.items() if rank(log) <= rank(logs[candidate])]


def elect(cluster: Cluster, name: str, term: int, voters: Sequence[str]) -> str:
    """Make the server `name` the leader of exactly `term`, and return the caption of that phase of the run.

    It first loses as many elections as it needs to reach that term. Only `voters` receive its requests.
    """
    caption = say("{} leads term {}", name, term)
    cluster.phase(caption)
    informed = max(voters, key=lambda voter: cluster.view[voter].term)
    if cluster.view[informed].term > cluster.view[name].term + 1:
        _campaign(cluster, name, [informed])  # the refusal tells it the term
    while cluster.view[name].term < term - 1:
        _campaign(cluster, name, [])
    _campaign(cluster, name, voters)
    assert cluster.view[name].is_leader, "the model refused a planned election"
    return caption


def _campaign(cluster: Cluster, name: str, voters: Sequence[str]) -> None:
    """Start one election, and deliver its requests and responses for `voters` only.

    A leader has no election timer, so it is crashed and restarted first.
    """
    if cluster.view[name].is_leader:
        cluster.crash(name)
        cluster.restart(name)
    cluster.time_out(name)
    for voter in voters:
        if voter != name:
            cluster.deliver(name, voter)
            cluster.deliver(voter, name)
    if len({name, *voters}) < len(cluster.view.servers):
        cluster.drop(name, kind="RequestVote")


def write(cluster: Cluster, leader: str, logs: dict[str, Log]) -> None:
    """Let a leader append and replicate until the servers have these logs."""
    for _ in range(len(logs.get(leader, ())) - len(log_of(cluster, leader))):
        cluster.request(leader)
    for name, log in logs.items():
        if log_of(cluster, name) != log:
            if not any(message.destination == name for message in cluster.in_flight):
                _send_last_entry(cluster, leader, name, log)
            cluster.deliver(leader, name)
            cluster.deliver(name, leader)


def _send_last_entry(cluster: Cluster, leader: str, name: str, log: Log) -> None:
    """Replicate until the message that gives a follower this log is in flight."""
    for _ in range(2 * len(log_of(cluster, leader))):  # back to the first entry, and forward again
        cluster.send(leader, [name])
        append = cluster.in_flight[-1].payload
        assert isinstance(append, AppendEntries)
        if append.prev_log_index == len(log) - 1 and holds(log_of(cluster, name), log[:-1]):
            return
        cluster.deliver(leader, name)
        cluster.deliver(name, leader)
    raise AssertionError("the model refused a planned replication")


@frozen
class Plan:
    """A Z3 solution of `Histories` that can be run on a `Cluster`.

    The question's logs are observed when the highest term is `term`. The *past* is the part of the run before
    that instant, and the *future* is the rest.
    """

    histories: Histories
    solution: z3.ModelRef
    term: int

    def is_true(self, formula: Formula) -> bool:
        return bool(self.solution.eval(formula, model_completion=True))

    def _number(self, value: Formula) -> int:
        return value if isinstance(value, int) else self.solution.eval(value, model_completion=True).as_long()

    def _log(self, counts: Counts) -> Log:
        return tuple(term for term, count in enumerate(counts, start=1) for _ in range(self._number(count)))

    @property
    def seen(self) -> dict[str, Log]:
        """Each server's log at the observed instant, with the solution's contents for the unknown logs."""
        return {name: self._log(counts) for name, counts in self.histories.seen.items()}

    def run_past(self, cluster: Cluster) -> list[str]:
        """Run a new cluster until it has the observed logs, and return a sentence for each leader."""
        events = [self._run_term(cluster, number, is_past=True) for number in range(1, self.term + 1)]
        latest = max(self.seen, key=lambda name: self._number(self.histories.current[name]))
        while all(server.term < self.term for server in cluster.view.servers):
            _campaign(cluster, latest, [])
        assert logs_of(cluster) == self.seen, "the run ends with other logs"
        return [event for event in events if event]

    def run_future(self, cluster: Cluster, last_term: int) -> list[str]:
        """Continue after `run_past` to the end of `last_term`, and return a sentence for each leader."""
        events = [self._run_term(cluster, number, is_past=False) for number in range(1, last_term + 1)]
        return [event for event in events if event]

    def _run_term(self, cluster: Cluster, number: int, *, is_past: bool) -> str | None:
        """Run the past or the future part of a term, and return a sentence, or None if it is empty."""
        term = self.histories.term(number)
        leader = next((name for name, leads in term.leads.items() if self.is_true(leads)), None)
        if leader is None:
            return None
        logs = {}
        for name, counts in term.logs.items():
            current = self._number(self.histories.current[name])
            if is_past and current == number:
                logs[name] = self._log(self.histories.seen[name])
            elif is_past == (current > number):
                logs[name] = self._log(counts)
        if self.is_true(term.is_past) == is_past:
            event = elect(
                cluster, leader, number, [name for name, vote in term.votes.items() if self.is_true(vote)]
            )
        elif any(log_of(cluster, name) != log for name, log in logs.items()):
            event = say("{} was elected in term {}, and its writes still take effect", leader, number)
            cluster.phase(event)
        else:
            return None
        write(cluster, leader, logs)
        if is_past and self._number(self.histories.current[leader]) > number:
            for name, seen in logs.items():
                if (delayed := self._log(term.logs[name])) != seen:
                    _send_last_entry(cluster, leader, name, delayed)
        return say("{}: `{}`", event, Identifier(format_logs(logs_of(cluster).values())))
