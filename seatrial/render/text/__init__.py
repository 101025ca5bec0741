"""Reports and traces as text, with one module for each kind of result.

The reports of ``check`` and ``simulate`` render one record, `answer.Answer`: the verdict, its cause, what
was and was not checked, and the next step. A terminal, a pipe and a failed test get the same text. Lists of
properties, witnesses, rules and parameters, and figures that only describe the search, need ``verbose``.

A renderer is a generator of lines, and wraps each through `seatrial.render.lines.paragraph`, which also
translates it and escapes control characters. A command that the reader may copy is not wrapped.

Wording may change between releases, but JSON keys may not. The results that have no ``as_json`` method, such
as the catalogue and proofs, have their JSON built here, beside their text.
"""
