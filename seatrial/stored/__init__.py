"""What seatrial needs to open the traces, links and checkpoints of every release.

A trace's id is a hash of its names and actions, so stored data is never rewritten. The readers and writers
call these modules, which import no package but `core`:

- `history` tells how the stored parameters, actions and model of each scenario differ from today's.
- `names` translates the names of modules and properties that trace ids hash.
- `migrations` compares today's actions and messages with their encoding and wording in old traces.
- `corrections` selects the earlier model on which an old trace or link plays.
- `zoo_checkpoint` reads the pickled checkpoints of ``seatrial zoo``.

The earlier models themselves are beside the code that they extend, under names that start with ``earlier``:
in `seatrial.scenarios.raft`, `seatrial.scenarios.kubernetes` and `seatrial.objects`. They must never be
corrected. They cannot become a migration, because links hold moves and not states.

``tests/compatibility`` opens files that each release has written.

``README.md`` has the procedure for each kind of change that affects stored data.
"""
