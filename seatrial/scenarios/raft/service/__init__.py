"""Raft with clients. Each scenario starts with a leader, so that no states go to the first election."""
