"""The article's claim about the best control-plane size, checked against an exact cost model."""

from seatrial.article.claim import Claim
from seatrial.article.evidence import counts

THREE_TO_FIVE = Claim(
    "three-to-five",
    "In practice, three to five control-plane nodes are best.",
    reason=(
        "It depends on the cost of an outage. If each host is up 99 % of the time, the control plane is down for 88 hours a year with one node, 2.6 hours with three and 5 "
        "minutes with five."
    ),
    correction=(
        "If hosts fail independently and are up 99 % of the time, three or five nodes are cheapest when an hour of downtime costs as much as running one host for 10 days to "
        "20 years. Well below that range one node is best, and well above it seven. An even number is never best. More members also increase write latency slightly."
    ),
    as_said=(counts.BEST_AT_ANY_PRICE,),
    under_condition=(counts.BEST_BETWEEN_PRICES,),
    as_corrected=(
        counts.HOURS_WITHOUT_QUORUM,
        counts.NEVER_EVEN,
        counts.LATENCY_GROWS,
    ),
)
