"""Model-check real Raft implementations, such as etcd's, through a driver subprocess.

The driver acts as a pure function: given the id of a node's state and an event, it returns the id of the next
state, a view of that state, and the messages sent. The search can therefore backtrack by sending an earlier
id. Start with `group.real_group`, which takes the model's cluster, with its network, faults and bounds, and
replaces the servers' handlers with requests to the driver.

Each view is decoded into the model's `Server` (`server`), so Raft's properties and renderers work unchanged.
Each step is also run through the model (`comparison`). A difference, like a panic, is stored in the server's
state, where an invariant reports it with a trace like any other violation.

A HOLDS is sound only if the driver is deterministic and equal ids imply equal behaviour. `conformance` tests
both on random runs. Symmetry reduction is off, because real code may treat node ids differently.

``go/`` has the driver for etcd's library, which `build` compiles on first use. docs/guides/real-code.md
specifies the protocol, and README.md what is compared.
"""
