"""The properties and the scenario for the port of Ongaro's TLA+ specification (`seatrial.model.ongaro`).

The scenario exists to compare state counts with TLC's, so its parameters mirror TLC's constants and
constraint, and nothing may be added to the state. The properties in `safety` therefore use no history
variables: they compare the servers of one state, and are weaker than those of the same name in
`seatrial.properties.raft`. The port has no rules to override, so the scenario has no mutants.
"""
