"""Read code without running it.

`instructions` is the only module that reads opcodes; it describes them in terms that are the same in every
Python. `bytecode` follows a property into its helpers, and `origin` decides whose code a function is.
"""
