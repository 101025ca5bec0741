"""Answer exam questions about Raft logs: whether they can occur, who can win, and which entries are safe.

`question` reads the logs. `histories` encodes every run that has them for Z3, and explains why "impossible"
and "safe" are proofs. `runs` takes a solution step by step on the model, and `answers` combines the two.
"""
