"""Each page that ``play`` serves answers its own requests."""

import json
from contextlib import closing
from http.client import HTTPConnection
from urllib.parse import urlsplit

import pytest
from console import run_in_process

pytestmark = pytest.mark.slow

STEPS = {"model": 0, "states": [], "has": [0, 0]}


def post(address, body):
    url = urlsplit(address)
    with closing(HTTPConnection(url.hostname, url.port)) as connection:
        connection.request("POST", url.path, json.dumps(body))
        response = connection.getresponse()
        return json.loads(response.read()) if response.status == 200 else response.status


@pytest.mark.parametrize("options", ["", "--servers 2", "--down 1", "--batch 2", "--mutant vote-twice"])
def test_the_printed_address_of_raft(options, capsys, monkeypatch):
    answers = {}

    def browse(address):
        root = address.removesuffix("live")
        answers["steps"] = post(root, STEPS)
        answers["story"] = post(f"{root}story", {"moves": []})
        answers["running"] = post(address, {"wants": "start", "mutant": None})
        answers["malformed"] = [post(address, body) for body in ({}, [], 3, "model", {"model": 0})]
        raise KeyboardInterrupt

    monkeypatch.setattr("webbrowser.open", browse)
    run_in_process(capsys, "play", "raft", *options.split())
    assert answers["steps"].keys() >= {"texts", "growths"}
    assert "controls" in answers["story"]
    assert {"run": 1} == answers["running"]
    assert [400] * 5 == answers["malformed"]
