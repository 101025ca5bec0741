"""Resolve the PriorityClass of a new pod, as the Priority admission plugin does."""

from seatrial.manifests.fields import Fields
from seatrial.manifests.objects import Objects

_BUILT_IN = {"system-cluster-critical": 2_000_000_000, "system-node-critical": 2_000_001_000}
_DEFAULT_POLICY = "PreemptLowerPriority"


class Priorities:
    """The PriorityClasses of a dump. Every cluster has some, so a dump without any has left them out."""

    def __init__(self, objects: Objects) -> None:
        dumped = {name: item for (_, name), item in objects["PriorityClass"].items()}
        self.are_dumped = bool(dumped)
        self._classes = {name: Fields({"value": value}, "") for name, value in {"": 0, **_BUILT_IN}.items()}
        self._classes |= dumped
        defaults = (name for name, item in dumped.items() if item.flag("globalDefault"))
        self._default = min(defaults, key=lambda name: dumped[name].integer("value"), default="")

    def resolve(self, spec: Fields) -> tuple[Fields, str]:
        """Return a pod spec with the priority of its class filled in, and the reason for a refusal or "".

        The spec is returned unchanged if it is refused, or if the dump has no PriorityClasses.
        """
        if not self.are_dumped:
            return spec, ""
        name = spec.text("priorityClassName", self._default)
        if name not in self._classes:
            return spec, f"{name} does not exist"
        value = self._classes[name].integer("value")
        policy = self._classes[name].text("preemptionPolicy", _DEFAULT_POLICY)
        if (spec.integer("priority", value), spec.text("preemptionPolicy", policy)) != (value, policy):
            return spec, f"{name or '(none)'} contradicts the priority or preemptionPolicy of its template"
        resolved = {"priorityClassName": name, "priority": value, "preemptionPolicy": policy}
        return spec.updated(resolved), ""
