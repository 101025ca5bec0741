"""Raft with clients. Each scenario starts with a leader, so that its states are spent on the clients."""
