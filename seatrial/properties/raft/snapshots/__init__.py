"""The properties of Raft with snapshots.

The model keeps compacted entries in the state as the snapshot's data, so the properties of basic Raft check
a snapshot like any other log prefix. `properties` adds what they cannot see: that a snapshot covers only
committed entries, that the log continues it, and that it records the right configuration. The witnesses
require the cases of Figure 13: a snapshot that replaces a conflicting log, and one that keeps a suffix.
"""
