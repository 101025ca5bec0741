"""Reports and traces as text for a terminal, with one module for each kind of result.

The reports of ``check`` and ``simulate`` render one record, `_answer.Answer`: the verdict, its cause, what
was and was not checked, and the next step. Redirected text and failed tests add the labelled lines that
programs read. Figures that only describe the search, such as its speed, need ``verbose``.

A renderer is a generator of lines, and wraps each through `seatrial.render.lines.paragraph`, which also
translates it and escapes control characters. A command that the reader may copy is not wrapped.

Wording may change between releases, but JSON keys may not. The results that have no ``as_json`` method, such
as the catalogue and proofs, have their JSON built here, beside their text.
"""
