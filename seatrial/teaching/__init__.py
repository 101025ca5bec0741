"""Material for teaching: the interactive play page and its server, the trace gallery, and the courses.

The play page contains no second implementation of a protocol. Python tabulates the model's reactions and
property results, and the page's script looks them up. A static page embeds the whole `transition_table`
within the bounds, which is far smaller than the state space. A live page has no bounds, and asks a loopback
`server` for the entries of a `lazy_table` as it needs them. Both are encoded by `reaction_table`.

The `gallery` replays a directory of traces and writes a page for each. A `course` is data that selects states
of those traces by condition or by phase, never by step number, and its answers are computed. So a lesson that
the model no longer supports fails the build instead of misleading a class. Like a trace, a course cannot run
code.

Only three folders know a protocol. `running` is the Raft cluster that runs by itself, `timing` has its clock,
and `logs` answers exam questions about logs. Start at `play` or `gallery`, and see docs/guides/teaching.md.
"""
