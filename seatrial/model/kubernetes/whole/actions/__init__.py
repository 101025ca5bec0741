"""The actions of a whole cluster. `kinds` lists them all; cheap guards come first among their parts."""
