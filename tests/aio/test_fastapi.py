"""AnyIO's worker threads are executor jobs, so FastAPI's ``def`` endpoints and dependencies run."""

import asyncio
import re
from contextvars import ContextVar
from typing import Annotated

import pytest
from hypothesis import settings
from prerequisites import required_module
from simulated import on_one_host

from seatrial import CheckFailed, FuzzAsyncio, WrongUsage, client_operation

pytestmark = pytest.mark.slow


def library(name):
    return required_module(name, "pip install '.[test,interop]'")


class Counter:
    value = 0

    def increment(self):
        self.value += 1
        return self.value


def counter_test(directory, *, has_race):
    aiohttp, fastapi, uvicorn = map(library, ("aiohttp", "fastapi", "uvicorn"))

    def create_app(file):
        app = fastapi.FastAPI()

        def read():
            return int(file.read_text()) if file.exists() else 0

        def session():
            yield read()

        @app.post("/")
        def increment(earlier: Annotated[int, fastapi.Depends(session)]):
            value = 1 + (earlier if has_race else read())
            file.with_suffix(".new").write_text(str(value))
            file.with_suffix(".new").replace(file)
            return value

        return app

    class Service(FuzzAsyncio):
        hosts = 1
        seconds = 3
        specification = Counter
        tolerates = [aiohttp.ClientConnectionError, aiohttp.ClientPayloadError]
        traces = directory
        settings = settings(max_examples=15 if has_race else 3, derandomize=True, database=None)

        async def boot(self, host):
            config = uvicorn.Config(create_app(host.disk / "count"), host.address, 80, log_config=None)
            host.app = uvicorn.Server(config)
            await host.app.serve()

        @client_operation
        async def increment(self, host):
            async with aiohttp.request("POST", f"http://{host.name}/", raise_for_status=True) as response:
                return await response.json()

    return Service()


def test_a_correct_service_passes(tmp_path):
    test = counter_test(tmp_path, has_race=False)
    test.test_keeps_its_properties()
    assert "succeeded: increment" in test.fuzzed


def test_a_race_between_a_dependency_and_its_endpoint_is_found(tmp_path):
    with pytest.raises(CheckFailed, match="not linearizable") as raised:
        counter_test(tmp_path, has_race=True).test_keeps_its_properties()
    assert "not deterministic" not in str(raised.value)


def test_workers_behave_as_on_a_real_loop():
    anyio, to_thread, from_thread = map(library, ("anyio", "anyio.to_thread", "anyio.from_thread"))
    variable = ContextVar("request")

    def cancel(scope):
        from_thread.check_cancelled()
        from_thread.run_sync(scope.cancel)
        return "finished"

    async def observe(_host=None):
        variable.set("inherited")
        limiter = anyio.CapacityLimiter(1)
        found = [await to_thread.run_sync(variable.get)]
        found.append(await to_thread.run_sync(lambda: limiter.borrowed_tokens, limiter=limiter))
        with pytest.raises(KeyError):
            await to_thread.run_sync({}.popitem)
        with anyio.CancelScope() as scope:
            found.append(await to_thread.run_sync(cancel, scope))
            await to_thread.run_sync(found.append, "not cancelled")
        return found

    assert ["inherited", 1, "finished"] == on_one_host(observe) == asyncio.run(observe())


def test_a_worker_that_waits_for_a_coroutine_is_refused():
    to_thread, from_thread = map(library, ("anyio.to_thread", "anyio.from_thread"))

    async def wait(host):
        await to_thread.run_sync(from_thread.run, asyncio.sleep, 1)

    with pytest.raises(WrongUsage, match=rf"{re.escape(__file__)}:\d+: n1 waits for a coroutine"):
        on_one_host(wait)
