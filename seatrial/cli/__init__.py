"""The command line: ``seatrial``."""
