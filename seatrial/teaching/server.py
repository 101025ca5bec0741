"""A loopback HTTP server for the live play page."""

from collections.abc import Callable
from contextlib import suppress
from http import HTTPStatus
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from secrets import token_urlsafe
from threading import Lock
from typing import Any

from seatrial.core.encoding import Json
from seatrial.support.printable import display_json
from seatrial.teaching._answers import reply_to

MAX_REQUEST_BYTES = 10_000_000
"""Bounds the memory that one request can take. The figure is arbitrary, and meant to be generous."""

REPLY_TYPE = "application/vnd.seatrial.reply+json"
"""A page accepts this type, and gets the same reply as from the worker of a static site."""


class PageServer(ThreadingHTTPServer):
    """Serves `page()` on GET and passes JSON POST bodies to `respond`.

    It listens on loopback only. The URL contains a secret token, and the Host header is checked to prevent
    DNS rebinding. A request that another site's page makes is refused.
    """

    def __init__(self, page: Callable[[], str], respond: Callable[[Any], Json]) -> None:
        super().__init__(("127.0.0.1", 0), _Handler)
        self.host = f"127.0.0.1:{self.server_port}"
        self.path = f"/{token_urlsafe(16)}/"
        self.address = f"http://{self.host}{self.path}"
        self.lock = Lock()
        self.pages = {self.path: page}
        self.responders = {self.path: respond}

    def add_page(self, name: str, page: Callable[[], str], respond: Callable[[Any], Json]) -> None:
        """Serve another page at `address` followed by `name`."""
        self.pages[self.path + name] = page
        self.responders[self.path + name] = respond


class _Handler(BaseHTTPRequestHandler):
    server: PageServer
    timeout = 60  # seconds, so that a silent connection does not hold its thread forever

    def do_GET(self) -> None:
        """Send the page."""
        if self._authorize():
            with self.server.lock:
                self._send(HTTPStatus.OK, "text/html", self.server.pages[self.path]())

    def do_POST(self) -> None:
        """Send a page its reply. Other programs get the answer alone, or an error as plain text."""
        if not self._authorize():
            return
        size = self.headers.get("Content-Length", "")
        if not size.isdecimal() or int(size) > MAX_REQUEST_BYTES:
            self.send_error(HTTPStatus.BAD_REQUEST)
            return
        with self.server.lock:
            reply = reply_to(self.rfile.read(int(size)), self.server.responders[self.path])
        if self.headers.get("Accept") == REPLY_TYPE:
            self._send(HTTPStatus.OK, REPLY_TYPE, display_json(reply))
        elif "answer" in reply:
            self._send(HTTPStatus.OK, "application/json", display_json(reply["answer"], (", ", ": ")))
        elif reply["isMalformed"]:
            self.send_error(HTTPStatus.BAD_REQUEST)
        else:
            self._send(HTTPStatus.CONFLICT, "text/plain", reply["error"])

    def _authorize(self) -> bool:
        if self.headers.get("Host") != self.server.host or self.path not in self.server.pages:
            self.send_error(HTTPStatus.NOT_FOUND)
            return False
        if self.headers.get("Origin") not in {None, f"http://{self.server.host}"}:
            self.send_error(HTTPStatus.FORBIDDEN)
            return False
        return True

    def _send(self, status: HTTPStatus, content_type: str, text: str) -> None:
        body = text.encode()
        self.send_response(status)
        self.send_header("Content-Type", f"{content_type}; charset=utf-8")
        self.send_header("Content-Length", str(len(body)))
        self.send_header("Cache-Control", "no-store")
        with suppress(ConnectionError):  # the page was closed or reloaded while it waited
            self.end_headers()
            self.wfile.write(body)

    def log_message(self, *_: object) -> None:
        """Disable request logging."""
