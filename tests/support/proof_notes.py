"""Spare a test the solver's note on a trace."""


def omit_proof_notes(monkeypatch):
    """Show the traces of Raft's mutants without the step at which they leave the proof.

    Z3 takes seconds to find that step, each time. `test_show` in ``cli/test_cli.py`` checks the note.
    """
    monkeypatch.setattr("seatrial.render.narration.nonconformance.inductions", tuple)
