"""Every shortest solution that a built-in exercise accepts concerns its lesson.

The expectations name moves and steps. They use none of the properties by which a page accepts a run.
"""

import re
from itertools import combinations, permutations

import pytest
from attrs import evolve
from test_course import LESSONS, exercise_page, packed_data

from seatrial.checker.case import make_case
from seatrial.checker.search.inspection import Inspector
from seatrial.teaching.gallery import exercise_html

pytestmark = [pytest.mark.slow, pytest.mark.xdist_group("course")]

FOUR = ("cp1", "cp2", "cp3", "cp4")

FAILURES = {
    "components": {
        (f"stop:cp1:{program}",) for program in ("apiserver", "etcd", "scheduler", "controller-manager")
    },
    "stacked-or-external": set(permutations(("crash:db1", "crash:db2", "crash:db3"), 2)),
    "three-members": set(permutations((f"crash:{host}" for host in FOUR), 2)),
    "network-partition": {(f"partition:{a},{b},",) for a, b in combinations(FOUR, 2)},
    "two-zones": {("crash_zone:b",), ("isolate_zone:b",)},  # zone b has three of the five members
    "replace-member": {("crash:cp1",), ("crash:cp2",)},
}
"""All shortest solutions of each exercise on a whole cluster."""

VOTE = r"receives RequestVoteResponse\(term {}, granted"
ACKNOWLEDGEMENT = r"receives AppendEntriesResponse\(term \d, success"

STEPS = {
    "election": {"becomes a candidate": 1, VOTE.format(1): 1},
    "replication": {"to store v1": 1, ACKNOWLEDGEMENT: 1},
    "split-vote": {"becomes a candidate": 3, VOTE.format(1): 0},
    "leader-dies": {"becomes a candidate": 2, VOTE.format(1): 1, VOTE.format(2): 1},
    "figure-7": {"to store": 2, VOTE.format(2): 1, r"receives AppendEntries\(term 2, v\d \(term 2\)": 1},
    "figure-8": {r"AppendEntries\(term 3, v1 \(term 1\)": 1, ACKNOWLEDGEMENT: 1, VOTE.format(4): 1},
    "even-numbers": {r"becomes a candidate|receives RequestVote\(term 1": 4, VOTE.format(1): 0},
    "restart": {"crashes": 1, "restarts": 1, VOTE.format(1): 2},
    "pre-vote": {"is cut": 1, "is healed": 1, r"n1 receives RequestVote\(term 2": 1, "crashes": 0},
    "membership": {r"receives AppendEntries\(term 1, joint": 1, "leaves the joint phase": 1},
    "snapshots": {ACKNOWLEDGEMENT: 1, "takes a snapshot": 1, "receives InstallSnapshot": 1},
    "stale-reads": {VOTE.format(2): 1, "is done": 1, "n1 tells c. the value of x": 1},
    "retried-writes": {"to append a to x": 1, "times out, and sends .* again": 1, "is done": 1},
    "pods-and-nodes": {"bind pod": 2, "has started": 2},
    "kubectl-apply": {"request of user: create pod p1": 1, "bind pod p1": 1, "has started": 1},
    "worker-dies": {"evict pod p1": 1, "request of replicaset-cp1: create pod": 1},
    "control-plane-dies": {"fails on w1": 1, "kubelet-w1 restarts": 1, "apiserver": 0},
    "load-balancer": {"gives up waiting": 1, "user asks balancer": 2, "acknowledged from apiserver-cp2": 1},
    "backup-and-restore": {"saves a snapshot": 1, "restores the store": 1, "acknowledged": 1},
    "refuted": {"allows a request of user": 1, "gives up waiting": 1, "brought up to date": 1},
}
"""For each other exercise, how many steps of any shortest solution match each pattern."""


def accepted_failures(html):
    """Return the sequences of moves after which a page says "You did it", as story.js decides that."""
    page = packed_data(html)
    reached = {(): page["states"][0]}
    for _ in range(page["fewest"]):
        reached = {
            (*moves, control["move"].removesuffix("+settle")): page["states"][control["to"]]
            for moves, state in reached.items()
            for control in state["controls"]
        }
    return {moves for moves, state in reached.items() if state["isSolved"]}


def accepted_steps(task):
    """Return the steps of every shortest run that meets a goal. They are sorted, which merges many runs."""
    case = make_case(task.scenario, task.parameters, task.mutant)
    inspector = Inspector([prop for prop in case.scenario.properties if prop.name == task.goal])
    level = {case.system.initial(): {()}}
    seen = set(level)
    solutions = set()
    while level and not solutions:
        following = {}
        for state, runs in level.items():
            for action, successor, exceeded in case.system.actions(state):
                if exceeded:
                    continue
                longer = {tuple(sorted((*run, str(action)))) for run in runs}
                if inspector.of_step(state, successor) or inspector.of_state(successor):
                    solutions |= longer
                elif successor not in seen:
                    following.setdefault(successor, set()).update(longer)
        seen.update(following)
        level = following
    return solutions


def test_every_exercise_has_an_expectation():
    assert LESSONS.keys() == FAILURES.keys() | STEPS.keys()


@pytest.mark.parametrize("name", FAILURES)
def test_a_cluster_exercise_accepts_only_the_failures_of_its_lesson(name):
    assert FAILURES[name] == accepted_failures(exercise_page(name))


@pytest.mark.parametrize("name", STEPS)
def test_every_shortest_run_has_the_steps_of_its_lesson(name):
    solutions = accepted_steps(LESSONS[name].task)
    assert solutions
    for steps in solutions:
        counts = {pattern: sum(bool(re.search(pattern, step)) for step in steps) for pattern in STEPS[name]}
        assert STEPS[name] == counts, steps


def test_the_goal_outage_still_accepts_any_outage():
    lesson = LESSONS["three-members"]
    task = evolve(lesson.task, goal="outage", events=1, parameters={"control-planes": 1, "workers": 1})
    assert {("crash:cp1",), ("crash:w1",)} == accepted_failures(exercise_html(evolve(lesson, task=task)))
