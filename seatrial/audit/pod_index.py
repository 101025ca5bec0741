"""Find the pods that match a selector."""

from collections import defaultdict
from collections.abc import Iterable
from functools import cache
from itertools import chain

from seatrial.audit.cluster import Pod
from seatrial.manifests.labels import Selector, matches


class PodIndex:
    """An index of pods by namespace and label.

    ``select(namespaces, selector)`` returns the pods in those namespaces that match. It is memoized.
    """

    def __init__(self, pods: Iterable[Pod]) -> None:
        self._by_namespace: dict[str, list[Pod]] = defaultdict(list)
        self._by_label: dict[tuple[str, str, str], list[Pod]] = defaultdict(list)
        for pod in pods:
            self._by_namespace[pod.namespace].append(pod)
            for key, value in pod.labels.items():
                self._by_label[pod.namespace, key, value].append(pod)
        self.select = cache(self._select)

    def _select(self, namespaces: frozenset[str], selector: Selector) -> frozenset[Pod]:
        candidates = chain.from_iterable(self._candidates(namespace, selector) for namespace in namespaces)
        return frozenset(pod for pod in candidates if matches(selector, pod.labels))

    def _candidates(self, namespace: str, selector: Selector) -> list[Pod]:
        narrowed = (
            [pod for value in wanted.values for pod in self._by_label.get((namespace, wanted.key, value), ())]
            for wanted in selector
            if wanted.operator == "In"
        )
        return min(narrowed, key=len, default=self._by_namespace.get(namespace, []))
