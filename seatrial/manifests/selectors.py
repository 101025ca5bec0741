"""Read label selectors and node selectors, and match namespaces."""

from seatrial.manifests.fields import Fields
from seatrial.manifests.labels import NODE_NAME, NOTHING, NodeSelector, Requirement, Selector, equals, matches
from seatrial.manifests.objects import Objects

_NAMESPACE_NAME = "kubernetes.io/metadata.name"


def read_selector(parent: Fields, name: str) -> Selector:
    """Read a label selector. A missing one matches nothing, and an empty one everything."""
    if name not in parent:
        return NOTHING
    labels = (equals(*label) for label in parent[name].text_map("matchLabels").items())
    return frozenset({*labels, *map(_requirement, parent[name].objects("matchExpressions"))})


def read_node_selector(selector: Fields) -> NodeSelector:
    """Read ``nodeSelectorTerms``. An empty term matches no node."""
    terms = (
        frozenset(map(_requirement, term.objects("matchExpressions")))
        | {_requirement(field, NODE_NAME) for field in term.objects("matchFields")}
        for term in selector.objects("nodeSelectorTerms")
    )
    return frozenset(filter(None, terms))


def _requirement(expression: Fields, key: str = "") -> Requirement:
    operator = expression.choice("operator", "In", "NotIn", "Exists", "DoesNotExist", "Gt", "Lt")
    return Requirement(key or expression.text("key"), operator, frozenset(expression.texts("values")))


def selects_namespace(objects: Objects, selector: Selector, name: str) -> bool | None:
    """Return whether a selector matches a namespace, or None if the dump lacks the labels to tell."""
    labels = {_NAMESPACE_NAME: name}
    if dumped := objects["Namespace"].get(("", name)):
        return matches(selector, dumped["metadata"].text_map("labels") | labels)
    by_name = frozenset(requirement for requirement in selector if requirement.key == _NAMESPACE_NAME)
    if not matches(by_name, labels):
        return False
    return True if by_name == selector else None
