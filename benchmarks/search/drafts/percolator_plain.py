"""The states of percolator.py, counted by a plain breadth-first search."""

from breadth_first import count_states, replaced


def successors(state, keys_of):
    clock, rows, transactions = state
    for client, (phase, start, _) in enumerate(transactions):
        keys = keys_of[client]
        if phase == "new":
            yield clock + 1, rows, replaced(transactions, client, ("writing", clock + 1, 0))
        if phase != "writing":
            continue
        for key in keys:
            lock, writes = rows[key]
            if lock is None and any(commit > start for _, commit in writes):
                yield clock, rows, replaced(transactions, client, ("aborted", start, 0))
            elif lock is None:
                yield clock, replaced(rows, key, (client, writes)), transactions
        if all(rows[key][0] == client for key in keys):
            after = replaced(rows, keys[0], (None, (*rows[keys[0]][1], (start, clock + 1))))
            yield clock + 1, after, replaced(transactions, client, ("committed", start, clock + 1))
    for key, (lock, writes) in enumerate(rows):
        if lock is None:
            continue
        phase, start, commit = transactions[lock]
        if phase == "committed":
            yield clock, replaced(rows, key, (None, (*writes, (start, commit)))), transactions
        else:
            aborted = replaced(transactions, lock, ("aborted", start, 0))
            yield clock, replaced(rows, key, (None, writes)), aborted


def search(clients=4, keys=4):
    keys_of = [(i % keys, (i + 1) % keys) for i in range(clients)]

    def is_valid(state):
        done = [(keys_of[i], start, commit) for i, (_, start, commit) in enumerate(state[2]) if commit]
        for own_keys, start, commit in done:
            for other_keys, other_start, _ in done:
                if start < other_start < commit and any(key in other_keys for key in own_keys):
                    return False
        return True

    first = 0, ((None, ()),) * keys, (("new", 0, 0),) * clients
    return count_states([first], lambda state: successors(state, keys_of), is_valid)


if __name__ == "__main__":
    print(search())
