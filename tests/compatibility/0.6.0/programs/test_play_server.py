"""The requests for links of ``seatrial play raft``, from a client on the same machine."""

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


def test_routes():
    command = [sys.executable, "-u", "-c", WITHOUT_BROWSER, "play", "raft"]
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as server:
        try:
            port, root = re.search(r"http://127\.0\.0\.1:(\d+)(/\S+/)live$", server.stdout.readline()).groups()
            live = f"{root}live"
            now = request(port, "POST", live, {"wants": "start", "mutant": None})[1] | {"time": 0}
            move = {"wants": "move", "move": ["toggle-direction", "n1", "n2"]}
            assert request(port, "POST", live, now | move) == (200, {"refusal": None})
            assert request(port, "POST", live, now | {"wants": "steps", "server": "n1"})[1]["steps"]
            link = request(port, "POST", live, now | {"wants": "link"})[1]["link"]
            assert request(port, "POST", live, {"wants": "open", "link": link})[1]["link"] == link
            assert request(port, "POST", live, {"wants": "open", "link": "#v1/nothing"})[1]["refusal"]
        finally:
            server.terminate()
