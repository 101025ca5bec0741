"""The parameters, faults, verbs and recovery of ``kubernetes-stacked`` and ``kubernetes-external``."""
