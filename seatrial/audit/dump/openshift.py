"""Infer from a running pod how OpenShift's security context constraints (SCCs) treat its template."""

from collections.abc import Iterator
from typing import Any

from seatrial.audit.dump.resources import CONTAINER_LISTS, containers_of
from seatrial.manifests.fields import Fields

_WITHOUT_HARDENING = frozenset({"", "privileged", "anyuid"})
"""The SCCs that cannot be relied on to add what Pod Security requires."""

_ALWAYS_GRANTED = frozenset({
    ("privileged", False), ("allowPrivilegeEscalation", False), ("runAsNonRoot", True),
    ("readOnlyRootFilesystem", True), ("hostIPC", False), ("hostNetwork", False), ("hostPID", False),
    ("hostPort", 0), ("procMount", "Default"),
    *(("volumes", kind) for kind in ("name", "configMap", "downwardAPI", "emptyDir", "projected", "secret")),
})  # fmt: skip


def constraint_of(running: Fields) -> str:
    """Return the SCC that admitted a pod, or ""."""
    return running["metadata"]["annotations"].text("openshift.io/scc")


def with_granted_contexts(template: Fields, running: Fields) -> Fields:
    """Fill in the settings that a template's security contexts lack from the running pod."""
    if constraint_of(running) in _WITHOUT_HARDENING:
        return template
    granted = {container.text("name"): container for container in containers_of(running["spec"])}
    spec = _filled(template["spec"], running["spec"])
    for name in CONTAINER_LISTS:
        spec[name] = []
        for container in template["spec"].objects(name):
            # An SCC gives a new container the same defaults as the others.
            similar = granted.get(container.text("name")) or next(iter(granted.values()), container)
            spec[name].append(_filled(container, similar))
    return template.updated({"spec": spec})


def ungranted_field(template: Fields, running: Fields) -> str:
    """Return a field in which a template asks for more than an SCC granted the running pod, or ""."""
    if not (constraint_of(running) and template["spec"]):
        return ""
    granted = _ALWAYS_GRANTED.union(_settings(running))
    return next((name for name, value in _settings(template) if (name, value) not in granted), "")


def _filled(item: Fields, running: Fields) -> dict[str, Any]:
    stated = item["securityContext"]
    granted = running["securityContext"]
    capabilities = {
        "add": stated["capabilities"].texts("add") + granted["capabilities"].texts("add"),
        "drop": stated["capabilities"].texts("drop") + granted["capabilities"].texts("drop"),
    }
    context = {**granted.content, **stated.content, "capabilities": capabilities}
    return {**item.content, "securityContext": context}


def _settings(pod: Fields) -> Iterator[tuple[str, object]]:
    """Yield ``(field, value)`` for each setting that decides which SCC admits a pod.

    The settings of all containers are pooled, because a single SCC must admit the whole pod.
    """
    spec = pod["spec"]
    yield "serviceAccountName", spec.text("serviceAccountName") or spec.text("serviceAccount", "default")
    yield "openshift.io/required-scc", pod["metadata"]["annotations"].text("openshift.io/required-scc")
    for name in ("hostIPC", "hostNetwork", "hostPID"):
        yield name, spec.flag(name)
    for volume in spec.objects("volumes"):
        yield from (("volumes", kind) for kind in volume.content if kind in volume)
    for item in (spec, *containers_of(spec)):
        yield from (("hostPort", port.integer("hostPort")) for port in item.objects("ports"))
        yield from _context_settings(item["securityContext"])


def _context_settings(context: Fields) -> Iterator[tuple[str, object]]:
    for name in ("privileged", "allowPrivilegeEscalation", "runAsNonRoot", "readOnlyRootFilesystem"):
        if name in context:
            yield name, context.flag(name)
    for name in ("runAsUser", "runAsGroup", "fsGroup", "procMount"):
        if name in context:
            yield name, context.text(name) if name == "procMount" else context.integer(name)
    for name in ("seLinuxOptions", "seccompProfile", "appArmorProfile"):
        yield from ((name, option) for option in context.text_map(name).items())
    yield from (("capabilities", name) for name in context["capabilities"].texts("add"))
    yield from (("supplementalGroups", group) for group in context.texts("supplementalGroups"))
    yield from (("sysctls", sysctl.text("name")) for sysctl in context.objects("sysctls"))
