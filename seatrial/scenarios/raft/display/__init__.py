"""The wording and controls with which users see a Raft run. Start with `description`."""
