"""The verbs of a whole cluster, and the steps with which it settles. Searches over failures use them too."""
