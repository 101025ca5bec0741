"""The parameters, properties and verbs of ``kubernetes-stacked`` and ``kubernetes-external``."""
