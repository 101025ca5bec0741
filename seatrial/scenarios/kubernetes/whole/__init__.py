"""The parameters, faults, verbs and recovery of ``kubernetes-stacked`` and ``kubernetes-external``.

``README.md`` has the exact rules for placements, requests and changes of members.
"""
