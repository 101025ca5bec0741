"""Reports and traces as text for a terminal, with one module for each kind of result.

A report has the verdict first, then any counterexample, then what was covered. By default it shows everything
that qualifies the verdict: the bounds that were reached, and the properties, actions and rules that were not
exercised. Figures that only describe the search, such as its speed, need ``verbose``. The command line adds
`next_step`, which is separate because the same report is also the message of a failed test.

A renderer is a generator of lines, and wraps each through `seatrial.render.lines.paragraph`, which also
translates it and escapes control characters. A command that the reader may copy is not wrapped.

Wording may change between releases, but JSON keys may not. The results that have no ``as_json`` method, such
as the catalogue and proofs, have their JSON built here, beside their text.
"""
