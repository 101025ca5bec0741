"""Raft with leadership transfer. The scenarios use PreVote and CheckQuorum, which a transfer must bypass."""
