"""The scenarios and trace descriptions of Raft with snapshots."""
