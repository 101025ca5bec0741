"""A model of the Raft consensus algorithm.

It follows Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm (Extended Version)",
2014. Section and figure numbers refer to that paper unless stated otherwise.

Start with `rules.Raft`, which has one cited method, a *rule*, for each protocol decision. A step enters at
`handlers.react`, whose handlers in `elections` and `replication` ask the rules what to do and return the
server's next state and its messages. The handlers decide nothing themselves, so a variant (`variants`) or a
bug (`mutants`) is a subclass that overrides rules. `group` adds the network, faults, timeouts and bounds.
`snapshots`, `transfer`, `disk`, `applying`, `timer`, `backtracking` and `service` (clients and reads) wrap
these handlers. `combined` puts any of them into one cluster.

The rest of seatrial relies on these invariants:

- A step is atomic: the next state and the messages take effect together. Durable state is therefore on disk
  before a response is sent, unless `disk` delays the log, and a crash falls between two steps.
- Rules and handlers are pure functions of one server's state and one event, so engines can memoize them.
- Servers differ only in their ids, and terms are only compared or incremented. Symmetry reduction and
  `term_renaming` would be unsound otherwise.
- History variables (`state.History`) never affect behaviour. Only properties read them.

Differences from the paper:

- A candidate rejected by a majority reverts to follower immediately, as in etcd (`Raft.vote_result`).
- A rejection decrements nextIndex by one, but never below matchIndex + 1 (`Raft.next_index_after_rejection`).
- Clients contact the leader directly. Redirects are not modelled.
"""
