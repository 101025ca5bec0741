"""Programs that use gRPC and uvloop. Each must be refused."""

from seatrial import FuzzAsyncio


class TestGrpcServer(FuzzAsyncio):
    async def boot(self, host):
        import grpc  # noqa: PLC0415  # the first import is on a host

        grpc.aio.server()


class TestGrpcChannel(FuzzAsyncio):
    async def boot(self, host):
        from grpc.aio import insecure_channel  # noqa: PLC0415

        insecure_channel(f"{host.address}:9")


class TestUvloop(FuzzAsyncio):
    async def boot(self, host):
        import uvloop  # noqa: PLC0415

        uvloop.new_event_loop()
