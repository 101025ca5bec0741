"""Traces store the reason why a history is not linearizable, so a change to the search must keep it."""

from hashlib import sha256
from random import Random

from seatrial.core.linearizability import Operation, explain_nonlinearizable


def apply(state, operation):
    [value] = operation.arguments
    if operation.method == "read":
        return state, f"returns {state}" if operation.has_returned and operation.result != state else None
    return (value if operation.method == "write" else (state + value) % 4), None


def random_operations(seed):
    random = Random(seed)  # noqa: S311  # not used for security
    operations, waiting, returned = {}, {}, frozenset()
    for index in range(16):
        client = random.choice("wxyz")
        if client in waiting and random.random() < 0.7:
            key = waiting.pop(client)
            operations[key] = operations[key]._replace(has_returned=True, result=random.randrange(4))
            returned |= {key}
        else:
            key = waiting[client] = client, index
            call = random.choice(["read", "read", "write", "add"]), (random.randrange(4),)
            operations[key] = Operation(key, *call, returned, has_returned=False, result=None)
    return [operations[key] for key in sorted(operations)]


def test_messages_are_those_of_a_depth_first_search_without_pruning():
    messages = [explain_nonlinearizable(random_operations(seed), 0, apply) for seed in range(400)]
    digest = sha256("\n".join(map(str, messages)).encode()).hexdigest()[:16]
    assert (128, "4bcf4af09036a690") == (messages.count(None), digest)
