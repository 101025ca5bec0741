"""Turn generator functions into functions that resume from a snapshot."""
