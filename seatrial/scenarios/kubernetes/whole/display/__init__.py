"""Text, pictures and ``seatrial play`` controls for the whole-cluster model. Start with `description`."""
