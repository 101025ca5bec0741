"""The earlier models of Kubernetes, on which old traces and links replay. Never correct them.

`controllers` has the controllers of release 0.1, and `scenario` falls back to them. `whole_scenario`,
`full_cluster` and `replicated` are revision 1 of the whole cluster. `combined_faults` and
`append_time_members` undo later corrections of it.
"""
