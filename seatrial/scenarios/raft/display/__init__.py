"""Text and ``seatrial play`` controls for the Raft model. Start with `description`."""
