"""Find scenarios, mutants, lemmas and users' modules by name.

The checker knows no protocol, and a trace records only names, so both get their models from here. `catalogue`
resolves a name in one of three ways: a plain name is looked up in the built-in and installed catalogues,
``module:object`` or a path imports the user's code, and ``scenario@implementation`` adapts a scenario to real
code. An object that cannot be imported, such as a class inside a test, has a `local.LocalName`, which carries
the object itself.

Resolving a name can run code. A name that the user typed may come here directly; one from a data file must
pass `seatrial.checker.trace.trust` first.

The built-in models are in higher layers, so this package never imports them by name: `seatrial` registers
them in `components`, as an entry point registers a plugin. They load on first use, which keeps start-up fast.
Start at `catalogue.find_scenario`, and see docs/development/plugins.md.
"""
