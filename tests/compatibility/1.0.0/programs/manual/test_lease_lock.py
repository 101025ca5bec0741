from lease_lock import Store, lease_lock, no_stale_write

from seatrial import Fuzz, check


class Trusting(Store):
    """The storage accepts every write."""

    def write(self, lease):
        self.writes.append(lease)


def test_it_holds():
    check(lease_lock)
    check(lease_lock, leases=3)


def test_storage_must_check_the_lease():
    check(lease_lock, mutant=Trusting, violates=no_stale_write)


class TestManyLeases(Fuzz):
    scenario = lease_lock
    parameters = {"leases": 20}
