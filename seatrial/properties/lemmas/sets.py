"""The `Venn` of users' lemmas, which can be combined with other diagrams and variables."""

from attrs import frozen

from seatrial.core.errors import WrongUsage
from seatrial.properties.lemmas import venn


@frozen
class Venn(venn.Venn):
    """Named symbolic subsets of a common universe, for lemmas about sets of any size.

    Args:
        names: The names of the sets. A lemma about them needs the premise ``well_formed``. Equal tuples
            denote the same diagram, and all other diagrams are independent.

    Raises:
        WrongUsage: If a name is repeated, or contains ``&`` or ``~``.

    Example:
        >>> Venn(("A", "B")).size("A")
        A&B + A&~B
    """

    def __attrs_post_init__(self) -> None:
        for name in self.names:
            if self.names.count(name) > 1 or "&" in name or "~" in name:
                raise WrongUsage(f"the set {name!r} is ambiguous; give each its own name, without & or ~")

    def _variable_name(self, inside: tuple[str, ...]) -> str:
        """Mention every set, because Z3 takes variables of one name for the same variable."""
        if len(self.names) == 1 and inside:
            return f"only({inside[0]})"
        return "&".join(name if name in inside else f"~{name}" for name in self.names)
