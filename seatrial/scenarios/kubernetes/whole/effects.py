"""Compute the cells of the table of failures: the worst effect on writes, new pods and each workload.

A *course* is one way in which a failure can unfold. It has the cluster's `Health` before the failure, right
after it and after settling. A row of the table summarizes several courses.

The model has no clock, so durations come from `timers`. A wait is counted whenever a component that could
have been a leader was lost, whether or not it led in the run that was searched.
"""

from collections.abc import Sequence
from math import ceil
from typing import Literal

from attrs import evolve

from seatrial.core.incidents import Course, Duration, Effect
from seatrial.model.kubernetes.whole.network import Endpoint
from seatrial.model.kubernetes.workloads import FOREVER, Workload, workload_named
from seatrial.scenarios.kubernetes.whole import timers
from seatrial.scenarios.kubernetes.whole.goals import new_pod_runs, replicas_restored, writes_succeed
from seatrial.scenarios.kubernetes.whole.health import Health, WorkloadHealth
from seatrial.support.text import Identifier, say

MAX_SECONDS_SHOWN = 180
"""A longer duration is shown in minutes."""

Courses = Sequence[Course[Health]]


def effects_of(
    courses: Courses, endpoint: Endpoint, workloads: Sequence[Workload], toleration: int
) -> dict[str, Effect]:
    """Return one row of the table of failures: the worst effect among `courses`, for each column.

    The keys are ``writes``, ``new_pods`` and the name of each workload that some course is about.
    `toleration` is the number of seconds for which pods stay on an unreachable node, unless they set another.
    """
    failovers = [_write_failover(course, endpoint) for course in courses]
    writes = max(failovers, key=lambda duration: duration.high)
    loses_leader = any(course.during.candidates < course.before.candidates for course in courses)
    control = writes + timers.LEADER_FAILOVER if writes.high or loses_leader else timers.NO_WAIT
    lost_nodes = max(course.before.nodes - course.during.nodes for course in courses)
    effects = {
        "writes": _writes(courses, writes),
        "new_pods": _new_pods(courses, control + timers.POD_START if control.high else control),
    }
    for index, workload in enumerate(courses[0].before.workloads):
        own = [course for course in courses if workload.name in course.part]
        if not own:
            continue
        seconds = workload_named(workloads, workload.name).toleration
        wait = timers.replacement(
            toleration if seconds is None or seconds == FOREVER else seconds, max(1, lost_nodes)
        )
        missing = max(_missing(course.after.workloads[index]) for course in own)
        cell = _workload(own, index, control + wait)
        effects[workload.name] = evolve(cell, missing={replicas_restored.name: missing})
    return effects


def _missing(workload: WorkloadHealth) -> int:
    """Return how many replicas a workload lacks. One that needs only a majority, and has it, lacks none."""
    has_majority = workload.serving >= workload.needed > 1
    return (
        0
        if workload.is_restored or workload.is_tolerated or has_majority
        else workload.replicas - workload.serving
    )


def _write_failover(course: Course[Health], endpoint: Endpoint) -> Duration:
    """Return how long writes may pause while etcd and the API endpoint fail over."""
    before = course.before
    during = course.during
    wait = timers.NO_WAIT
    if during.members < before.members or during.endpoints < before.endpoints:
        wait += timers.ETCD_FAILOVER
    if 0 < during.endpoints < before.endpoints:  # only external etcd gives an API server several members
        wait += timers.ETCD_KEEPALIVE
    if during.apiservers < before.apiservers or during.backends < before.backends:
        wait += timers.ENDPOINT_FAILOVER[endpoint]
    return wait


def _writes(courses: Courses, wait: Duration) -> Effect:
    heading = say("API writes")
    failing = [course for course in courses if writes_succeed.name in course.unmet]
    if not failing:
        return _pause(heading, wait)
    worst = max(failing, key=_stops_api)
    if _stops_api(worst):
        text = say("FAIL until repair")
    elif worst.after.is_over_quota:
        text = say("FAIL until repair, but reads work")
    else:
        text = say("some FAIL until repair")
    return Effect(heading, "fails", text, cause=worst.unmet[writes_succeed.name], is_total=_stops_api(worst))


def _stops_api(course: Course[Health]) -> bool:
    """Return whether no request reaches a working API server once the cluster has settled.

    The result is False while an API server is degraded, because it passes a health check now and then.
    """
    return not course.after.has_api and not course.after.is_degraded


def _new_pods(courses: Courses, wait: Duration) -> Effect:
    heading = say("new pods")
    failing = [course for course in courses if new_pod_runs.name in course.unmet]
    if not failing:
        return _pause(heading, wait)
    for course in sorted(failing, key=lambda course: course.after.is_degraded):
        if not course.after.is_full or writes_succeed.name in course.unmet:
            text = say("may FAIL until repair") if course.after.is_degraded else say("FAIL until repair")
            return Effect(heading, "fails", text, cause=course.unmet[new_pod_runs.name])
    if not all(workload.is_restored for course in courses for workload in course.after.workloads):
        text = say("no room for another pod")
    else:
        text = say("replicas restored, no room for another pod")
    return Effect(heading, "no-room", text, cause=failing[0].unmet[new_pod_runs.name])


def _pause(heading: str, wait: Duration) -> Effect:
    if not wait.high:
        return Effect(heading, "ok", say("ok"))
    return Effect(heading, "pause", say("pause, {}", _span(wait)), wait)


def _workload(courses: Courses, index: int, wait: Duration) -> Effect:
    """Return the cell of the workload at `index`. `wait` is the time needed to replace lost pods."""
    workload = courses[0].before.workloads[index]
    replicas = workload.replicas
    heading = say(
        "{} ({} replica)" if replicas == 1 else "{} ({} replicas)", Identifier(workload.name), replicas
    )
    finally_serving = min(course.after.workloads[index].serving for course in courses)
    serving = min(finally_serving, *(course.during.workloads[index].serving for course in courses))
    is_restored = all(course.after.workloads[index].is_restored for course in courses)
    if serving >= replicas:
        if any(course.after.workloads[index].routed < replicas for course in courses):
            return Effect(heading, "reduced", say("serves in part until repair"), serving=replicas)
        if any(course.during.workloads[index].routed < replicas for course in courses):
            return Effect(
                heading, "reduced", say("serves in part for {}", _span(wait)), wait, serving=replicas
            )
        if not all(course.after.workloads[index].has_endpoints for course in courses):
            text = say("no endpoints until repair: DOWN for an ingress, but serves on stale routes")
            return Effect(heading, "reduced", text, serving=replicas)
        is_stale = not is_restored or any(
            course.after.stopped_proxies or course.after.workloads[index].is_given_up for course in courses
        )
        text = say("serves, on stale routes") if is_stale else say("serves")
        return Effect(heading, "ok", text, serving=replicas)
    status: Literal["reduced", "down"] = "reduced" if serving >= workload.needed else "down"
    share = say("{some} of {all}", some=serving, all=replicas) if serving else say("DOWN")
    if 0 < serving < workload.needed:
        share = say("DOWN ({})", share)
    if finally_serving == serving:
        if serving >= min(course.before.workloads[index].serving for course in courses):
            text = say("{}, as before", share)
        elif is_restored:
            text = say("{} until repair (running, but not reached)", share)
        else:
            text = say("{} until repair", share)
        return Effect(heading, status, text, serving=serving)
    text = say("{} for {}", share, _span(wait))
    if finally_serving < replicas:
        text = say("{}, then {} of {}", text, finally_serving, replicas)
    return Effect(heading, status, text, wait, serving=serving)


def _span(wait: Duration) -> str:
    """Format a duration, as in "up to 11 s", "29 to 70 s" or "5 to 7 min"."""
    if not wait.low:
        return say("up to {} s", wait.high)
    if wait.high <= MAX_SECONDS_SHOWN or wait.low < 60:
        return say("{} to {} s", wait.low, wait.high)
    return say("{} to {} min", wait.low // 60, ceil(wait.high / 60))
