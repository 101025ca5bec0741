"""The requests of the cluster's page of ``seatrial play``, from a client on the same machine."""

import json
import re
import subprocess
import sys
from contextlib import closing
from http.client import HTTPConnection

WITHOUT_BROWSER = "import runpy, webbrowser; webbrowser.open = lambda _: False; runpy.run_module('seatrial', run_name='__main__')"


def request(port, path, body):
    with closing(HTTPConnection("127.0.0.1", int(port))) as connection:
        connection.request("POST", path, json.dumps(body))
        response = connection.getresponse()
        assert response.status == 200
        return json.loads(response.read())


def test_routes():
    command = [sys.executable, "-u", "-c", WITHOUT_BROWSER, "play", "kubernetes-stacked"]
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as server:
        try:
            port, story = re.search(r"http://127\.0\.0\.1:(\d+)(/\S+/story)$", server.stdout.readline()).groups()
            fields = request(port, story, {"wants": "fields", "link": "#v2/cluster=stacked:1:1:1/story=crash:w1"})
            assert (fields["cluster"], fields["story"]) == ("stacked:1:1:1", "crash:w1")
            now = {"cluster": fields["cluster"], "moves": [fields["story"]]}
            assert request(port, story, now | {"wants": "scene"}).keys() >= {"scene", "controls", "about", "step"}
            assert request(port, story, now | {"wants": "opening"})["opening"] == ["cluster.settle()"]
            assert json.loads(request(port, story, now | {"wants": "trace"})["trace"])["actions"]
        finally:
            server.terminate()
