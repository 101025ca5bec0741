"""The properties and the scenario for the port of Ongaro's TLA+ specification of Raft."""
