"""The pytest front end: `seatrial.check`, `seatrial.Fuzz` and the plugin.

`check` and `Fuzz` turn a result of the checker into a test outcome. `assertion` runs an exhaustive search,
and raises unless the verdict is the expected one. `fuzz` reads the settings of a `Fuzz` class, lets
Hypothesis drive the checker's state machine, and hands a failure to `counterexample`, which shrinks and saves
it.

A test must not pass without testing anything. So `unchecked` refuses a member that looks like a check but
would be ignored, `settings` and `validation` do the same for settings, and `coverage` fails a test whose runs
were vacuous.

These terms recur in this package:

- A *setting* is an attribute that configures a test class, such as ``scenario`` or ``weights``.
- An *example* is Hypothesis's word for one random run.
- A *stage* is a batch of examples of one kind: with the default bounds, with wide bounds, or steered.
- A *size* is one combination of values that Hypothesis has drawn for the parameters, such as ``servers=5``.
- A *case* is a scenario that has been built with specific parameters, a mutant and properties.

pytest loads `pytest_plugin` in every project that imports seatrial, so neither it nor this module may import
an engine or Hypothesis. Start at `fuzz`.
"""
