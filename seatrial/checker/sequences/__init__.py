"""Search every sequence of failures and repairs, letting the system settle after each.

`graph` expands one settled state by one incident, on a scenario's `FailureModel`. `search` runs the reference
engine over that graph, and builds the report from the `answer`, its `table` and `traces`. `reading` tells
what a user's property reads, which decides how far states are merged.
"""

from seatrial.checker.sequences.graph import graph_of

__all__ = ["graph_of"]
