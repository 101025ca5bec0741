"""The verbs of scripted Raft runs. The module `verbs` combines them into one class."""
