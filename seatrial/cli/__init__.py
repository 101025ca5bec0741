"""The command line, ``seatrial``. Nothing else in the package imports it.

`main` maps each command's name to a module, and imports only the one that runs, because start-up time is
most of the cost of a small check. A command does four things: it parses options, calls the checker, gives
the result to `output.publish`, and returns an exit code. The wording of results belongs in `seatrial.render`.

A scenario's parameters are options too (``--servers 5``), but they are unknown until the scenario is loaded.
So `scenario_command` parses twice: first for the scenario, then for everything. Loading runs the user's code,
which may not terminate, so `limits` reads the time and memory limits before either pass.

Results go to standard output, and everything else to standard error. Bad input raises `WrongUsage`, which
`main` prints as one line before it exits with 2. `errors` does the same for an exception from the user's
model; only a bug in seatrial keeps its traceback. A failed write raises nothing in `publish`, so that a
verdict is still printed; `exit_codes` makes sure that the command then does not exit with 0.

To add an option, declare it on its command, or in `options` if it is shared, and put it under a heading in
``seatrial/help.toml``. That file also has the examples and the first screen of ``seatrial list``.
"""
