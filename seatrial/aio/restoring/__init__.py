"""Restore a program's global variables, so that every run begins with the same state.

Start at `module_state`. This package and `sharing` use these terms:

- A *cell* reads and writes one mutable object, such as a list or the variables of a module. Its *content* is
  a shallow snapshot of that object. See `cells`.
- A *path* is the dotted name through which an object was found, such as ``store.Node.peers``.
- A *record* is a global in which the test, not the program, keeps data for its checks. See `records`.
- A *result* is a global that collects data over all runs, and is therefore not restored.
- The *setup* consists of the changes that ``before_run`` has made and that are kept. See `kept`.
- A *total* is the sum of the changes of all runs, which a variable gets when the test ends. See `totals`.
"""
