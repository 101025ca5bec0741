"""Check Raft's safety properties on a program, through the ``raft_view`` method of its test.

`view` reads what that method returns, and `entries` the entries of its log. `history` turns the views of a
run into the model's servers, and `properties` checks those. `checking.raft_monitor` connects them to a run.
"""
