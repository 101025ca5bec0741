"""The pytest front end: `seatrial.check`, `seatrial.Fuzz` and the plugin.

Both turn a result of the checker into a test outcome. `assertion` runs an exhaustive search, and raises
unless the verdict is the expected one. `fuzz` reads the settings of a `Fuzz` class, lets Hypothesis drive the
checker's state machine, and hands a failure to `counterexample`, which shrinks and saves it.

A test must not pass without testing anything. So `unchecked` refuses a member that looks like a check but
would be ignored, `settings` and `validation` do the same for settings, and `coverage` fails a test whose runs
were vacuous.

pytest loads `pytest_plugin` in every project that imports seatrial, so neither it nor this module may
import an engine or Hypothesis. Start at `fuzz`.
"""
