"""Read how a Job reacts to the loss of a pod."""

from collections.abc import Iterator, Sequence

from seatrial.audit.cause import Doubt
from seatrial.manifests.fields import Fields

DEFAULT_BACKOFF_LIMIT = 6

_INDEX_FAILURES = "batch.kubernetes.io/job-index-failure-count"
_ENDINGS = ("FailureTarget", "Failed", "SuccessCriteriaMet", "Complete")


def waits_for_old_pod(job: Fields) -> bool:
    default = "Failed" if "podFailurePolicy" in job["spec"] else "TerminatingOrFailed"
    return job["spec"].text("podReplacementPolicy", default) == "Failed"


def retries_left(job: Fields, pods: Sequence[Fields]) -> int | None:
    """Return how many pods a Job can lose without failing, or None if evictions do not count."""
    spec = job["spec"]
    has_limit_per_index = "backoffLimitPerIndex" in spec
    left = spec.integer("backoffLimit", 2**31 if has_limit_per_index else DEFAULT_BACKOFF_LIMIT)
    left -= _ended_pods(job, "failed")
    if waits_for_old_pod(job):  # then a pod counts only once it has ended
        left -= job["status"].integer("terminating")
    if has_limit_per_index:
        failures = (pod["metadata"]["annotations"].integer(_INDEX_FAILURES) for pod in pods)
        left = min(left, spec.integer("backoffLimitPerIndex") - max(failures, default=0))
    rules = filter(_is_about_disruptions, spec["podFailurePolicy"].objects("rules"))
    action = next((rule.text("action") for rule in rules), "Count")
    return None if action == "Ignore" else max(left, 0) if action == "Count" else 0


def job_doubts(job: Fields, active: int) -> Iterator[Doubt]:
    """Yield the reasons why a Job with some active pods may not replace one of them."""
    spec = job["spec"]
    succeeded = _ended_pods(job, "succeeded")
    if spec["template"]["spec"].text("nodeName"):
        yield Doubt("its template sets nodeName, which bypasses the scheduler", "use a nodeSelector instead")
    is_ending = any(job.condition(name).text("status") == "True" for name in _ENDINGS)
    remaining = spec.integer("completions") - succeeded if "completions" in spec else active
    if is_ending or active > min(spec.integer("parallelism", active), remaining):
        yield Doubt("it is ending or being scaled down", "dump the cluster again when it has finished")
    if succeeded and "completions" not in spec:
        yield Doubt("it has no completions, so it creates no pod now that one has succeeded")
    if has_earlier_rule(job):  # last, so that accepting it hides no other doubt
        yield Doubt(
            "its podFailurePolicy depends on the exit code or another condition",
            "put a rule for DisruptionTarget first",
            name="job.podFailurePolicy",
        )


def has_earlier_rule(job: Fields) -> bool:
    """Return whether a Job's ``podFailurePolicy`` may count or fail a disrupted pod by an unrelated rule.

    This is so if a rule whose action is not ``Ignore`` comes before any rule for ``DisruptionTarget``.
    """
    for rule in job["spec"]["podFailurePolicy"].objects("rules"):
        if _is_about_disruptions(rule):
            break
        if rule.text("action") != "Ignore":
            return True
    return False


def _ended_pods(job: Fields, outcome: str) -> int:
    """Return how many pods have ``failed`` or ``succeeded``, including those that are not counted yet."""
    return job["status"].integer(outcome) + len(job["status"]["uncountedTerminatedPods"].texts(outcome))


def _is_about_disruptions(rule: Fields) -> bool:
    return any(
        (condition.text("type"), condition.text("status", "True")) == ("DisruptionTarget", "True")
        for condition in rule.objects("onPodConditions")
    )
