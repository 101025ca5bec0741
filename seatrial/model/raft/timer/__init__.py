"""The events that reset a server's election timer (§5.2, Figure 2): the feature ``election-timer``.

The model has no clock, so a timeout can still happen at any time. A server only records whether the last
message has reset its timer. A recovery reads that, and gives no turn to a server whose timer keeps being
reset.
"""
