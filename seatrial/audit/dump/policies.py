"""Read admission policies, and webhooks that have unknown fields.

The audit cannot evaluate either, so it assumes that they may refuse any request that they match. Each is
therefore represented as a webhook whose pods are not known.
"""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Any, TypeAlias

from attrs import evolve

from seatrial.audit.cause import Doubt
from seatrial.audit.cluster import DisruptionBudget, Pod, Webhook
from seatrial.audit.dump.field_check import unread_fields
from seatrial.audit.dump.new_pods import NewPod
from seatrial.audit.dump.sources import Dump
from seatrial.audit.dump.webhook_rules import Hook
from seatrial.audit.dump.webhooks import WebhookReader
from seatrial.manifests.fields import EMPTY, Fields
from seatrial.manifests.objects import POLICY_KINDS, Name, Objects
from seatrial.support.text import Identifier, say

_SELECTORS = ("namespaceSelector", "objectSelector")
_FEATURE_GATE = re.compile(r"\bMutatingAdmissionPolicy=true", re.IGNORECASE)
_EVERY_REQUEST = [{"operations": ["*"], "apiGroups": ["*"], "apiVersions": ["*"], "resources": ["*/*"]}]

_Match: TypeAlias = tuple[Doubt, Fields]
"""A doubt, and the rules and selectors of the requests that it applies to."""


def read_policies(
    objects: Objects,
    hooks: Sequence[Hook],
    new: Mapping[Pod, NewPod],
    budgets: Sequence[DisruptionBudget],
    uncollected: Iterable[_Match],
) -> Iterator[Webhook]:
    doubts = {}
    stand_ins = []
    for doubt, match in (*_bindings(objects), *_unread_webhooks(hooks), *uncollected):
        doubts[doubt.name] = doubt
        fields = match.updated({"name": doubt.name})
        stand_ins.append(Hook(objects, "ValidatingWebhookConfiguration", EMPTY, fields))
    for webhook in WebhookReader(objects, stand_ins, new, budgets).webhooks:
        yield evolve(webhook, doubt=doubts[webhook.name])


def uncollected_policies(dump: Dump) -> Iterator[_Match]:
    """Yield a doubt for all requests if mutating admission policies are enabled but were not dumped.

    A cluster in which they were turned on probably has some, and they may match any request.
    """
    if dump.has("MutatingAdmissionPolicy") or dump.has("MutatingAdmissionPolicyBinding"):
        return
    commands = (
        str(container.content.get(key))
        for pod in dump.objects["Pod"].values()
        for container in pod["spec"].objects("containers")
        for key in ("command", "args")
    )
    if dump.enables_policies or any(map(_FEATURE_GATE.search, commands)):
        doubt = Doubt(
            "mutating admission policies are turned on, but the dump has none",
            "if kubectl get mutatingadmissionpolicies lists any, add them and their bindings to the dump",
            name="plugin:MutatingAdmissionPolicy",
        )
        yield doubt, Fields({"rules": _EVERY_REQUEST}, "")


def _bindings(objects: Objects) -> Iterator[_Match]:
    """Yield a doubt for each policy binding that may change or deny requests, and the requests it matches.

    A request must match both the policy and its binding. Taking each rule or selector from either one may
    therefore match too many requests, but never too few.
    """
    for kind in POLICY_KINDS:
        for (_, name), binding in sorted(
            (objects[f"{kind}Binding"] or _assumed_bindings(objects, kind)).items()
        ):
            actions = set(binding["spec"].texts("validationActions"))
            if actions and actions <= {"Warn", "Audit"}:
                continue
            policy = objects[kind].get(("", binding["spec"].text("policyName")), EMPTY)
            match: dict[str, Any] = {"rules": _EVERY_REQUEST}
            for source in (policy["spec"]["matchConstraints"], binding["spec"]["matchResources"]):
                match |= {key: source[key].content for key in _SELECTORS if source[key]}
                match["rules"] = source.content.get("resourceRules") or match["rules"]
            doubt = Doubt(
                say(
                    "the {} {} is not modelled",
                    Identifier(kind),
                    Identifier(binding["spec"].text("policyName")),
                ),
                "try the request with --dry-run=server",
                name=f"policy:{name}",
            )
            yield doubt, Fields(match, binding.path)


def _assumed_bindings(objects: Objects, kind: str) -> dict[Name, Fields]:
    """Return a stand-in binding for each policy of a kind.

    A dump that has policies but no binding at all has probably left the bindings out.
    """
    return {
        (namespace, name): Fields({"spec": {"policyName": name}}, policy.path)
        for (namespace, name), policy in objects[kind].items()
    }


def _unread_webhooks(hooks: Sequence[Hook]) -> Iterator[_Match]:
    for hook in hooks:
        type_name = "MutatingWebhook" if hook.is_mutating else "ValidatingWebhook"
        for doubt, _ in unread_fields(hook.fields, type_name, "webhook"):
            understood = (
                key for key in ("rules", *_SELECTORS) if not doubt.name.startswith(f"webhook.{key}.")
            )
            match = {"rules": _EVERY_REQUEST} | {key: hook.fields.content.get(key) for key in understood}
            yield doubt, Fields(match, hook.fields.path)
