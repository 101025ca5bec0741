"""The Kubernetes API as values: objects, stored data, requests and permissions.

Every component depends on this package, and it depends on none of them. Start with `objects`, which has only
the fields that some component decides on. `data` maps keys to objects. Every write increments one revision,
which also serves as the resource version, and as the UID of a pod that it creates. `requests` are what
clients send; each carries its precondition. `grants` says which role may send which request.

All of these appear in messages, and trace ids hash their class and field names. Do not rename them.
"""
