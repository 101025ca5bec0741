"""An asyncio program that loses its state in a crash. Its test fails."""

from hypothesis import settings

from seatrial import FuzzAsyncio, operation


class Register:
    value = None

    def write(self, value):
        self.value = value

    def read(self):
        return self.value


class TestForgetful(FuzzAsyncio):
    hosts = 1
    specification = Register
    settings = settings(max_examples=50, derandomize=True, database=None)

    async def boot(self, host):
        host.app = Register()

    @operation
    async def write(self, host, value):
        host.app.write(value)

    @operation
    async def read(self, host):
        return host.app.read()
