"""Check a pod against the Pod Security level that its namespace enforces."""

import re
from collections.abc import Iterator

from seatrial.audit.dump.resources import containers_of
from seatrial.manifests.fields import Fields

APPARMOR_PREFIX = "container.apparmor.security.beta.kubernetes.io/"
_ENFORCE = "pod-security.kubernetes.io/enforce"
_VERSION = re.compile(r"v1\.(\d{1,4})", re.ASCII)
_LATEST = 10_000

_CAPABILITIES = frozenset({
    "AUDIT_WRITE", "CHOWN", "DAC_OVERRIDE", "FOWNER", "FSETID", "KILL", "MKNOD", "NET_BIND_SERVICE",
    "SETFCAP", "SETGID", "SETPCAP", "SETUID", "SYS_CHROOT",
})  # fmt: skip
_VOLUMES = frozenset({
    "name", "configMap", "csi", "downwardAPI", "emptyDir", "ephemeral", "image", "persistentVolumeClaim",
    "projected", "secret",
})  # fmt: skip
_SYSCTLS = {
    "kernel.shm_rmid_forced": 0,
    **{
        f"net.ipv4.{name}": since
        for since, names in {
            0: "ip_local_port_range tcp_syncookies ping_group_range ip_unprivileged_port_start",
            27: "ip_local_reserved_ports",
            29: "tcp_keepalive_time tcp_keepalive_intvl tcp_keepalive_probes tcp_fin_timeout",
            32: "tcp_rmem tcp_wmem",
            37: "tcp_slow_start_after_idle tcp_notsent_lowat",
        }.items()
        for name in names.split()
    },
}
"""The safe sysctls, each with the minor version that first allows it."""

_SELINUX_TYPES = {
    "": 0,
    "container_t": 0,
    "container_init_t": 0,
    "container_kvm_t": 0,
    "container_engine_t": 31,
}
_PROFILES = frozenset({"RuntimeDefault", "Localhost"})


def security_violation(namespace: Fields, pod: Fields) -> str:
    """Return ``"level (field)"`` for the first Pod Security check that a pod or template fails, or ""."""
    labels = namespace["metadata"]["labels"]
    level = labels.text(_ENFORCE, "privileged")
    if level == "privileged":
        return ""
    version = _VERSION.fullmatch(labels.text(f"{_ENFORCE}-version"))
    minor = int(version[1]) if version else _LATEST
    checks = [*_baseline(pod["spec"], minor), ("AppArmor annotation", _has_unconfined_annotation(pod))]
    if level != "baseline":  # an invalid level counts as the strictest
        level = "restricted"
        checks += _restricted(pod["spec"], minor)
    return next((f"{level} ({name})" for name, is_violated in checks if is_violated), "")


def _has_unconfined_annotation(pod: Fields) -> bool:
    annotations = pod["metadata"]["annotations"]
    profiles = (annotations.text(key) for key in annotations.content if key.startswith(APPARMOR_PREFIX))
    return any(profile and not profile.startswith(("runtime/default", "localhost/")) for profile in profiles)


def _has_user_namespace(spec: Fields, minor: int) -> bool:
    return minor >= 35 and "hostUsers" in spec and not spec.flag("hostUsers")


def _baseline(spec: Fields, minor: int) -> Iterator[tuple[str, bool]]:
    """Yield ``(field, is_violated)`` for each check of the baseline level in Kubernetes 1.`minor`."""
    for name in ("hostNetwork", "hostPID", "hostIPC"):
        yield name, spec.flag(name)
    yield "hostPath", any("hostPath" in volume for volume in spec.objects("volumes"))
    for sysctl in spec["securityContext"].objects("sysctls"):
        yield "sysctls", _SYSCTLS.get(sysctl.text("name"), minor + 1) > minor
    for container in containers_of(spec):
        yield "hostPort", any(port.integer("hostPort") for port in container.objects("ports"))
        handlers = [container[f"{kind}Probe"] for kind in ("liveness", "readiness", "startup")]
        handlers += (container["lifecycle"]["postStart"], container["lifecycle"]["preStop"])
        hosts = (handler[kind].text("host") for handler in handlers for kind in ("httpGet", "tcpSocket"))
        yield "host of a probe", minor >= 34 and any(hosts)
    for context in (item["securityContext"] for item in (spec, *containers_of(spec))):
        options = context["seLinuxOptions"]
        yield "privileged", context.flag("privileged")
        yield "hostProcess", context["windowsOptions"].flag("hostProcess")
        yield "capabilities", not _CAPABILITIES.issuperset(context["capabilities"].texts("add"))
        yield (
            "procMount",
            context.text("procMount", "Default") != "Default" and not _has_user_namespace(spec, minor),
        )
        yield "seLinuxOptions", _SELINUX_TYPES.get(options.text("type"), minor + 1) > minor
        yield "seLinuxOptions", bool(options.text("user") or options.text("role"))
        for name in ("seccompProfile", "appArmorProfile"):
            yield name, context[name].text("type", "RuntimeDefault") not in _PROFILES


def _restricted(spec: Fields, minor: int) -> Iterator[tuple[str, bool]]:
    shared = spec["securityContext"]
    is_linux = minor < 25 or spec["os"].text("name") != "windows"
    yield (
        "volumes",
        any(
            name in volume for volume in spec.objects("volumes") for name in volume.content.keys() - _VOLUMES
        ),
    )
    for context in (container["securityContext"] for container in containers_of(spec)):
        yield "procMount", context.text("procMount", "Default") != "Default"
        if not _has_user_namespace(spec, minor):
            stated = [item.flag("runAsNonRoot") for item in (shared, context) if "runAsNonRoot" in item]
            yield "runAsNonRoot", not (stated and all(stated))
            yield (
                "runAsUser",
                minor >= 23 and any(item.integer("runAsUser", 1) == 0 for item in (shared, context)),
            )
        if is_linux:
            name = "allowPrivilegeEscalation"
            capabilities = context["capabilities"]
            yield name, minor >= 8 and (name not in context or context.flag(name))
            yield (
                "seccompProfile",
                minor >= 19 and not (context["seccompProfile"] or shared["seccompProfile"]),
            )
            is_dropped = "ALL" in capabilities.texts("drop") and set(capabilities.texts("add")) <= {
                "NET_BIND_SERVICE"
            }
            yield "capabilities", minor >= 22 and not is_dropped
