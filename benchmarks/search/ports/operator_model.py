"""An operator keeps a database's pods at the wanted number. Its cache lags behind the store."""

# ruff: noqa: RET503  # a first draft, measured as written

import copy

from seatrial import Process, System, UnorderedDict, choose, may, require, scenario, will


class Store(Process):
    operator: "Operator"
    revision = 1
    objects = UnorderedDict({"db": {"revision": 1, "spec": {"replicas": 1}, "status": {"ready": 0}}})

    def _changed(self, name):
        self.revision += 1
        if name in self.objects:
            self.objects[name]["revision"] = self.revision
        self.operator.event(name, self.objects.get(name))

    def _pods(self):
        return [name for name in self.objects if name != "db"]

    @may
    def scale(self):
        spec = self.objects["db"]["spec"]
        spec["replicas"] = choose(count for count in (1, 2, 3) if count != spec["replicas"])
        self._changed("db")

    @may
    def evict_a_pod(self):
        name = choose(self._pods())
        del self.objects[name]
        self._changed(name)

    @will
    def start_a_pod(self):
        name = choose(self._pods())
        require(self.objects[name]["status"]["phase"] == "Pending")
        self.objects[name]["status"]["phase"] = "Running"
        self._changed(name)

    def create(self, name):
        if name not in self.objects:
            self.objects[name] = {"revision": 0, "status": {"phase": "Pending"}}
            self._changed(name)

    def delete(self, name, revision):
        if name in self.objects and self.objects[name]["revision"] == revision:
            del self.objects[name]
            self._changed(name)

    def update_status(self, ready, revision):
        if self.objects["db"]["revision"] == revision:
            self.objects["db"]["status"]["ready"] = ready
            self._changed("db")


class Operator(Process):
    store: Store
    cache = copy.deepcopy(Store.objects)
    queued = True

    def event(self, name, value):
        if value is None:
            del self.cache[name]
        else:
            self.cache[name] = value
        self.queued = True

    @will
    def reconcile(self):
        require(self.queued)
        self.queued = False
        database = self.cache["db"]
        for index in range(3):
            name = f"db-{index}"
            if index < database["spec"]["replicas"] and name not in self.cache:
                return self.store.create(name)
            if index >= database["spec"]["replicas"] and name in self.cache:
                return self.store.delete(name, self.cache[name]["revision"])
        ready = sum(pod["status"].get("phase") == "Running" for pod in self.cache.values())
        if ready != database["status"]["ready"]:
            self.store.update_status(ready, database["revision"])


@scenario
def operator(revisions=8, link=3):
    """One store, one operator, and a user who scales the database."""
    limits = {"store.revision": revisions, "link": link}
    return System(store=Store(), operator=Operator(), ordered=True, limits=limits)


@operator.always
def cache_is_never_ahead(store, operator):
    return all(
        cached["revision"] <= store.objects[name]["revision"]
        for name, cached in operator.cache.items()
        if name in store.objects
    )


@operator.always
def at_most_three_ready(store):
    return store.objects["db"]["status"]["ready"] <= 3
