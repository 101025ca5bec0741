"""Model-check real Raft implementations, such as etcd's, through a driver subprocess (docs/guides/real-code.md)."""
