"""Example tests that ship with seatrial. Run them with ``pytest --pyargs seatrial.examples.tests``."""
