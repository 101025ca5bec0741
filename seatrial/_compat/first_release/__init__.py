"""The top-level packages ``checker``, ``model`` and ``properties`` of release f8a2c34.

`aliases` says where their contents are today; the other modules adapt what has changed in more than its name.
Only the optional distribution in ``compat/`` imports this package. It is separate because it claims those
three common names in every program of its environment, before seatrial is imported.
"""
