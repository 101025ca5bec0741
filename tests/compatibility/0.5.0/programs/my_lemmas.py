"""True lemmas, and one that is meant to be false, in the styles that users write."""

from z3 import And, Bool, Distinct, Exists, ForAll, If, Implies, Int, Ints, Not, Or, Real, Sum

from seatrial import Venn, lemma, symbolic_int

N = symbolic_int("n")
IS_A_CLUSTER = N >= 1
SETS = Venn(("A", "B"))


def majority(members):
    return members // 2 + 1


@lemma(cites="Raft paper §5.2", definitions={"majority": majority}, why="Each has more than half.")
def majorities_meet():
    """Two majorities have more members than the cluster."""
    return Implies(IS_A_CLUSTER, 2 * majority(N) > N)


@lemma()
def variables_as_keys():
    """Three sites of different sizes, with these weights, have at least ten votes."""
    a, b, c = map(symbolic_int, "abc")
    weights = {a: 1, b: 2, c: 3}
    votes = sum(weight * site for site, weight in weights.items())
    return Implies(And(Distinct(a, b, c), *(site >= 1 for site in weights)), votes >= 10)


@lemma()
def variables_looked_up():
    """Each site has its minimum, so together they have the sum."""
    a, b = map(symbolic_int, "ab")
    minimum = {a: 2, b: 3}
    return Implies(And(a >= minimum[a], b >= minimum[b]), a + b >= 5)


@lemma()
def variables_in_a_set():
    """Three sites of nearly equal size keep a majority after losing any one."""
    a, b, c = map(symbolic_int, "abc")
    sites = {a, b, c}
    survives = [sum(sites - {lost}) >= majority(a + b + c) for lost in (a, b, c)]
    return Implies(And(a >= 2, b == a + 1, c == a + 2), And(survives))


@lemma()
def variables_by_name():
    """The sum of some positive sizes is at least their number."""
    sizes = {zone: symbolic_int(f"size_{zone}") for zone in ("east", "west")}
    return Implies(And(*(size > 0 for size in sizes.values())), sum(sizes.values()) >= len(sizes))


@lemma()
def z3_integers():
    """Z3's own division rounds down for a positive divisor."""
    n = Int("n")
    return Implies(n >= 1, And(2 * (n / 2 + 1) > n, n % 2 <= 1))


@lemma()
def z3_variables_in_a_list():
    """The second of two ordered numbers is the larger."""
    x, y = servers = Ints("x y")
    return Implies(x < y, servers[servers.index(y)] > x)


@lemma()
def counted_votes():
    """Two majorities of three servers share a voter."""
    first = [Bool(f"first{index}") for index in range(3)]
    second = [Bool(f"second{index}") for index in range(3)]
    are_majorities = [Sum([If(vote, 1, 0) for vote in votes]) >= 2 for votes in (first, second)]
    return Implies(And(are_majorities), Or([And(pair) for pair in zip(first, second)]))


@lemma()
def quantified():
    """Every cluster has a quorum size that two disjoint sets cannot both reach."""
    n, q = Ints("n q")
    return ForAll([n], Implies(n >= 1, Exists([q], And(q <= n, 2 * q > n))))


@lemma()
def no_three_distinct_bits():
    """Three bits are never all different."""
    bits = [symbolic_int(name) for name in "xyz"]
    return Not(And(Distinct(*bits), *(Or(bit == 0, bit == 1) for bit in bits)))


@lemma()
def operators():
    """An odd cluster is one member larger than twice its tolerance."""
    return ~((N >= 1) & (N % 2 == 1)) | (N == 2 * (N - majority(N)) + 1)


@lemma()
def probabilities():
    """Two hosts are both up no more often than one."""
    p = Real("p")
    return Implies(And(p >= 0, p <= 1), p * p <= p)


@lemma()
def plain_python():
    """The usual sizes are odd."""
    return all(size % 2 == 1 for size in {3, 5, 7})


@lemma(definitions=SETS.definitions)
def flexible_quorums():
    """Quorums intersect if their sizes add up to more than all members."""
    are_large = SETS.size("A") + SETS.size("B") > SETS.size()
    return Implies(And(SETS.well_formed, are_large), SETS.size("A", "B") >= 1)


@lemma()
def helper_defined_later():
    """A cluster tolerates fewer failures than half its size."""
    return Implies(N >= 1, 2 * tolerated(N) < N)


def tolerated(members):
    return members - majority(members)


@lemma(lambda values: f"{values['n']} members split evenly", expected="refuted")
def halves_meet():
    """Two halves of a cluster share a member."""
    return Implies(N >= 1, 2 * ((N + 1) // 2) > N)
