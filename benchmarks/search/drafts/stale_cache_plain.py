"""The states of stale_cache.py, counted by a plain breadth-first search. A dict is a tuple of its items."""

from collections import namedtuple

from breadth_first import count_states

State = namedtuple(
    "State", "pods events failures wanted rescales cache creating deleting serial polling mail"
)


def deleted(s, name):
    pods = dict(s.pods)
    if name not in pods:
        return s
    del pods[name]
    return s._replace(pods=tuple(pods.items()), events=(*s.events, ("DELETED", name, "")))


def successors(s, most):
    for name, phase in s.pods:
        if phase == "Pending":
            pods = {**dict(s.pods), name: "Running"}
            yield s._replace(pods=tuple(pods.items()), events=(*s.events, ("MODIFIED", name, "Running")))
        if s.failures:
            yield deleted(s._replace(failures=s.failures - 1), name)
    if not s.polling:
        yield s._replace(polling=True, mail=tuple(sorted((*s.mail, ("poll",)))))
    if s.rescales:
        for n in range(1, most + 1):
            if n != s.wanted:
                yield s._replace(rescales=s.rescales - 1, wanted=n)
    missing = s.wanted - len(s.cache)
    if missing and not s.creating and not s.deleting:
        new = [f"web-{s.serial + i + 1}" for i in range(missing)]
        ranked = sorted(s.cache, key=lambda pod: (pod[1] == "Running", pod[0]))
        doomed = [name for name, _ in ranked[: max(0, -missing)]]
        mail = [*s.mail, *(("create", name) for name in new), *(("delete", name) for name in doomed)]
        yield s._replace(
            serial=s.serial + len(new),
            creating=frozenset(new),
            deleting=frozenset(doomed),
            mail=tuple(sorted(mail)),
        )
    for i, (kind, *arguments) in enumerate(s.mail):
        rest = s.mail[:i] + s.mail[i + 1 :]
        if kind == "create":
            pods = {**dict(s.pods), arguments[0]: "Pending"}
            yield s._replace(
                mail=rest, pods=tuple(pods.items()), events=(*s.events, ("ADDED", arguments[0], "Pending"))
            )
        elif kind == "delete":
            yield deleted(s._replace(mail=rest), arguments[0])
        elif kind == "poll":
            if s.events:
                yield s._replace(mail=tuple(sorted((*rest, ("event", *s.events[0])))), events=s.events[1:])
        else:
            what, name, phase = arguments
            cache = dict(s.cache)
            if what == "DELETED":
                cache.pop(name, None)
                yield s._replace(
                    mail=rest, polling=False, cache=tuple(cache.items()), deleting=s.deleting - {name}
                )
            else:
                cache[name] = phase
                yield s._replace(
                    mail=rest, polling=False, cache=tuple(cache.items()), creating=s.creating - {name}
                )


def search(replicas=3, rescales=1, failures=1):
    start = State((), (), failures, replicas, rescales, (), frozenset(), frozenset(), 0, False, ())

    def is_valid(s):
        return len(s.pods) <= replicas and (s.events or s.polling or all(pod in s.pods for pod in s.cache))

    return count_states([start], lambda s: successors(s, replicas), is_valid)


if __name__ == "__main__":
    print(search())
