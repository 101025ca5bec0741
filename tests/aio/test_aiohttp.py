"""aiohttp, which creates its own sockets, runs on simulated hosts."""

from random import Random

import pytest
from prerequisites import required_module
from simulated import passing, texts

from seatrial import FuzzAsyncio, client_operation
from seatrial.aio.plan import Call, Fault

pytestmark = pytest.mark.slow

aiohttp = required_module("aiohttp")
web = required_module("aiohttp.web")


class Web(FuzzAsyncio):
    hosts = 1
    tolerates = [aiohttp.ClientConnectionError, aiohttp.ClientPayloadError]

    async def boot(self, host):
        async def greet(request):
            return web.json_response([host.name, await request.text()])

        async def echo(request):
            connection = web.WebSocketResponse()
            await connection.prepare(request)
            async for message in connection:
                await connection.send_str(message.data.upper())
            return connection

        app = web.Application()
        app.add_routes([web.post("/", greet), web.get("/echo", echo)])
        runner = web.AppRunner(app)
        await runner.setup()
        await web.TCPSite(runner, port=8080).start()
        return runner

    @client_operation
    async def request(self, host):
        async with aiohttp.ClientSession(f"http://{host.name}:8080") as session:
            async with session.post("/", data="hello") as response:
                body = await response.json()
            async with session.ws_connect("/echo") as connection:
                await connection.send_str("echo")
                return body, await connection.receive_str()


def test_aiohttp_client_and_server(monkeypatch):
    # aiohttp masks WebSocket frames with a global generator. The sandbox finds only one that is not frozen.
    monkeypatch.setitem(aiohttp.http.WebSocketWriter.__init__.__kwdefaults__, "random", Random())
    calls = [Call(at, "request", "n1", {}) for at in (1, 2.5, 4)]
    steps = *calls, Fault(2, "crash", ("n1",), 1), Fault(3.5, "split", ("n1",), 1, 0.6)
    result = passing(Web, *steps)
    first, refused, last = texts(result, "outcome")
    assert ("#1 returns (['n1', 'hello'], 'ECHO')", "#3 returns (['n1', 'hello'], 'ECHO')") == (first, last)
    assert refused.startswith("#2 has an unknown outcome: ClientConnectorError")
    assert result.events == passing(Web, *steps).events
