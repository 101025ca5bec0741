"""A log that is written asynchronously (Ongaro's dissertation §10.2.1): the feature ``async-writes``.

``durable.log`` is then the log in memory. Each change to it becomes a write in the queue of a `state.Disk`.
A step completes the oldest write, and a crash loses the others. `handlers` surrounds the handlers of all
other features, and asks the `rules` what a server believes to be on its disk, and what it acknowledges.
"""
