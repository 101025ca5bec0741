"""Build and serve the sites of ``gallery --live``."""

from contextlib import contextmanager
from functools import cache, partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from threading import Thread
from unittest.mock import patch

import pytest
from prerequisites import required_program

from seatrial.cli.main import main
from seatrial.teaching.live.bytecode import compiled_bundle
from seatrial.teaching.live.pyodide import pyodide_files

shares_bundle = pytest.mark.xdist_group("live-site")
"""Sends the tests of live sites to one worker, which then compiles the bundle only once."""


@cache
def _bundle():
    return compiled_bundle(pyodide_files())


def with_shared_bundle():
    """Return a context in which a site gets a bundle that was compiled earlier."""
    required_program("npm", "install Node.js")
    return patch("seatrial.teaching.live.site.compiled_bundle", lambda _: _bundle())


def build_live_site(directory, *options):
    with with_shared_bundle(), pytest.raises(SystemExit) as stop:
        main(["gallery", str(directory), "--live", *map(str, options)])
    assert 0 == stop.value.code


class _QuietHandler(SimpleHTTPRequestHandler):
    def log_message(self, *_):
        pass


@contextmanager
def static_server(directory):
    """Serve a directory, and yield its URL."""
    with ThreadingHTTPServer(("127.0.0.1", 0), partial(_QuietHandler, directory=directory)) as server:
        Thread(target=server.serve_forever, daemon=True).start()
        yield f"http://127.0.0.1:{server.server_port}/"
        server.shutdown()


def withhold_python(page):
    """Keep the players of a page waiting for Python, which takes seconds to load."""
    page.context.route("**/worker.js", lambda route: route.fulfill(body="", content_type="text/javascript"))
