"""The properties of the port of Ongaro's TLA+ specification (`seatrial.model.ongaro`).

Nothing may be added to its state, so they use no history variables. They compare the servers of one state,
and are weaker than those of the same name in `seatrial.properties.raft`.
"""
