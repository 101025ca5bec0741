"""self.__dict__ can be copied, so the account is overdrawn."""

import copy

from seatrial import Process, System, may, require, scenario


class Account(Process):
    balance = 1
    failed = False

    @may
    def withdraw(self):
        require(self.balance >= 0)
        try:
            backup = copy.deepcopy(self.__dict__)
            self.balance = backup["balance"] - 2
        except Exception:
            self.failed = True


@scenario
def s():
    return System(account=Account())


@s.always
def not_overdrawn(account):
    return account.balance >= 0
