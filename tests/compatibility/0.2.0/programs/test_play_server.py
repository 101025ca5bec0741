"""The routes of ``seatrial play``, from a client on the same machine."""

import json
import re
import subprocess
import sys
from contextlib import closing
from http.client import HTTPConnection

WITHOUT_BROWSER = "import runpy, webbrowser; webbrowser.open = lambda _: False; runpy.run_module('seatrial', run_name='__main__')"


def request(port, method, path, body=None):
    with closing(HTTPConnection("127.0.0.1", int(port))) as connection:
        connection.request(method, path, body)
        response = connection.getresponse()
        return response.status, response.headers.get_content_type(), response.read()


def test_routes():
    command = [sys.executable, "-u", "-c", WITHOUT_BROWSER, "play", "token_ring:ring"]
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as server:
        try:
            port, path = re.search(r"http://127\.0\.0\.1:(\d+)(/\S+/)", server.stdout.readline()).groups()
            assert request(port, "GET", path)[:2] == (200, "text/html")
            status, kind, body = request(port, "POST", path, json.dumps({"model": 0, "states": [], "has": [0, 0]}))
            assert (status, kind) == (200, "application/json")
            assert {"growths", "texts"} <= set(json.loads(body))
            assert request(port, "POST", path, "{}")[0] == 400
            assert request(port, "GET", "/")[0] == 404
        finally:
            server.terminate()
