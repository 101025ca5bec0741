"""The simulated operating system: virtual time, machines with event loops, sockets and a network.

Nothing here reads a real clock or unseeded randomness. Each link and each start of a program has its own
random generator, so that removing one fault from a plan disturbs as little else as possible.

From the bottom, the layers are `world`, `process`, `machine`, `network`, `loop` and `sockets`. Those below
`loop` take the class of the event loop as a type parameter, and state what they need of it as a protocol.
"""
