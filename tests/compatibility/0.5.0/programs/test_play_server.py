"""The routes of ``seatrial play raft``, from a client on the same machine."""

import json
import re
import subprocess
import sys
from contextlib import closing
from http.client import HTTPConnection

import pytest

WITHOUT_BROWSER = "import runpy, webbrowser; webbrowser.open = lambda _: False; runpy.run_module('seatrial', run_name='__main__')"


def request(port, method, path, body=None):
    with closing(HTTPConnection("127.0.0.1", int(port))) as connection:
        connection.request(method, path, body and json.dumps(body))
        response = connection.getresponse()
        content = response.read()
        return response.status, json.loads(content) if content.startswith(b"{") else None


@pytest.mark.parametrize("arguments", [["raft"], ["raft", "--logs", "1 1 2 / 1 1 / ?"]])
def test_routes(arguments):
    command = [sys.executable, "-u", "-c", WITHOUT_BROWSER, "play", *arguments]
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as server:
        try:
            port, root = re.search(r"http://127\.0\.0\.1:(\d+)(/\S+/)live$", server.stdout.readline()).groups()
            for route in ("", "story", "live"):
                assert request(port, "GET", root + route)[0] == 200
            assert "growths" in request(port, "POST", root, {"model": 0, "states": [], "has": [0, 0]})[1]
            assert "controls" in request(port, "POST", f"{root}story", {"moves": []})[1]

            live = f"{root}live"
            now = request(port, "POST", live, {"wants": "start", "mutant": None})[1] | {"time": 0}
            assert request(port, "POST", live, now | {"wants": "frames"})[0] == 200
            crash = {"wants": "move", "move": ["crash", "n1"]}
            assert request(port, "POST", live, now | crash) == (200, {"refusal": None})
            for wants in ("trace", "test"):
                assert request(port, "POST", live, now | {"wants": wants})[1].keys() >= {"name", "text"}
            assert request(port, "POST", live, now | {"wants": "frames", "run": 99})[0] == 409
            assert request(port, "POST", live, now | {"wants": "nothing"})[0] == 400
        finally:
            server.terminate()
