"""Check that a history recorded from a real system is linearizable.

`history` pairs calls with their outcomes. `check` splits the operations by key, and gives each part to the
search that models use, `seatrial.core.linearizability.explore`. `specification` runs the user's class for
that search, `states` stores its instances, and `report` words the result.

A pass does not rest on the search: the order that it finds is replayed on one plain instance of the class.
"""
