"""The built-in lemmas and inductive proofs, and the tables derived from them."""

from seatrial.core.lemma import Lemma, Table, lemmas_in
from seatrial.properties.lemmas import availability, placement, replacement, tolerance
from seatrial.properties.lemmas import membership as membership_lemmas
from seatrial.properties.lemmas import quorum as quorum_lemmas
from seatrial.properties.lemmas import topology as topology_lemmas
from seatrial.properties.raft.proof.inductions import INDUCTIONS as INDUCTIONS  # noqa: PLC0414  # re-exported
from seatrial.scenarios.kubernetes import topology
from seatrial.scenarios.kubernetes.scenarios import TOPOLOGY
from seatrial.scenarios.raft.scenarios import RAFT

LEMMAS: tuple[Lemma, ...] = lemmas_in(
    quorum_lemmas, availability, membership_lemmas, topology_lemmas, placement, replacement
)

TABLES: tuple[Table, ...] = (tolerance.table(RAFT), topology.table(TOPOLOGY))

SURVEYS = (topology.SURVEY,)
