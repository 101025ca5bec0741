"""Leadership transfer (Ongaro's dissertation, §3.10), and its exemption from leases (§4.2.3).

`rules` has the decisions, `handlers` applies them, and `group` assembles a cluster.

The leader stops accepting requests, brings the target's log up to date and sends it TimeoutNow, once for each
transfer. The target starts an election at once. A transfer ends when the leader steps down or gives up.
A follower does not forward a request for a transfer, and a leader rejects one during another transfer.
"""
