"""The properties and scenarios of the Raft model, and the wording of its traces.

Start with `scenarios.RAFT`. A scenario ties together a protocol class, the parameters that bound it
(`parameters`), its properties and its mutation tests. `seatrial.properties.catalogue` lists the scenarios.

There are four kinds of property: state invariants (`safety`), step properties (`steps`), witnesses
(`reachability`) and `liveness`. Two conventions keep a HOLDS meaningful. A search must reach each witness and
take each kind of action, unless the scenario lists it in ``never`` or a parameter that ``enables`` it is 0.
And each mutant must violate a stated property, within bounds in which the correct protocol does not.

A property that declares a projection (`projections`) sees defaults in all other fields, so it must read
nothing else. Scenarios that normalize terms also clear the history variables.

Stored traces record violation messages, and replay compares them. To improve the wording that users see,
change `display`. Users' properties read a `view`, and their scripts call the verbs in `scripting`.

`proof` goes beyond bounded search, with an inductive invariant for clusters of any size.
"""
