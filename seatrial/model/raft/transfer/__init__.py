"""Leadership transfer (Ongaro's dissertation, §3.10), and its exemption from leases (§4.2.3).

Start with `rules`, which has the decisions. `handlers.react` wraps the handlers of basic Raft, and the
transfer in progress is the only additional state. The target wins an ordinary election, or none.

The leader stops accepting requests, brings the target's log up to date and sends it TimeoutNow, once for each
transfer. The target starts an election at once. A transfer ends when the leader steps down or gives up,
and in etcd also when it applies a change that removes or demotes the target.
A follower does not forward a request for a transfer, and a leader rejects one during another transfer.
"""
