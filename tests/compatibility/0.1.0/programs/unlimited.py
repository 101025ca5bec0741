from lease_lock import Client, Lock, Store

from seatrial import System, scenario


@scenario
def unlimited():
    return System(lock=Lock(), store=Store(), clients=[Client(), Client()])


@unlimited.sometimes
def written(store):
    return store.writes
