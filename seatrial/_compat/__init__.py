"""Keep the programs and stored data of earlier releases working, so that no other package has to.

Programs
--------

Old names are data. `table` merges the files in ``tables/``, whose sections map old names to new ones.
``import seatrial`` installs the import hook in `aliases`, which applies a module's entries once it has run.

====================  ======================================================================================
``modules``           A moved module. Both names import the same object.
``stored_modules``    The same, but traces go on recording the old name, because their ids hash it.
``names``             A module's renamed or moved (``module:name``) global, served by its ``__getattr__``.
``members``           Methods of a ``Class``, or keywords of a ``function`` or ``Class.method``; see
                      `renamed`. These cost a call at each use, so keep them off the paths of a search.
                      A record declares its own former fields, with `seatrial.support.former`.
``rules``             The rules of a protocol and its variants; see `rules`. An override under either name
                      takes effect, and a call costs nothing extra.
``properties``        A renamed property or lemma. Both names are accepted, and the old one is stored.
``property_aliases``  An old name of a property that is accepted, but never written.
``entry_points``      A renamed entry-point group. Both are read.
``patches``           A ``module:function`` that is called with the module, for what is more than a name: see
                      `patches`, `python_models`, and `kubernetes`, which has the old controllers.
====================  ======================================================================================

`cli` keeps old options and commands working. `hooks` guards the calls to newer methods of a ``Description``,
whose names an older subclass may use for something else. `own_members` keeps a subclass's helper that has the
new name of a rule or hook. `two_names` makes results answer to both names of a property, and `reports` gives
the old ones to a program that uses them. `first_release` has the import names of f8a2c34.

Stored data
-----------

A trace's id hashes its names and actions, so stored data is never rewritten. The readers and writers call:

- `stored_names`, because text shows the new names of rules and properties, but JSON, traces and checkpoints
  keep the released ones;
- `corrections`, for the earlier models on which old traces and links play;
- `migrations`, for the module names, wording and encoding of actions in old traces;
- `snapshots`, for the values that old traces of Python models contain;
- `zoo_checkpoint`, for the pickled checkpoints of ``seatrial zoo``.

Layers
------

`table`, `aliases`, `renamed`, `rules`, `own_members`, `patches`, `two_names`, `stored_names`, `corrections`,
`migrations` and `zoo_checkpoint` import no other package but `support`, so any package above it may use them.
Each of the others belongs to the layer of the code that it extends. ``tests/compatibility`` compares today's
behaviour with recordings of every release.
"""
