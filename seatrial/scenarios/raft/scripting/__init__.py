"""The verbs of scripted Raft runs. `verbs` joins them."""
