"""An admission webhook on loopback that answers only while one of its pods is ready."""

import base64
import json
import ssl
import threading
from http import HTTPStatus
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

from conformance.api import Api
from conformance.kubelets import Kubelets
from conformance.manifests import Json
from conformance.processes import HOST, free_port
from conformance.snapshot import is_ready, is_terminating

NAMESPACE = "policy"
NAME = "gate"
"""The name of the webhook's Deployment and Service."""


class Webhook(ThreadingHTTPServer):
    """No Service can be reached without a pod network, so the API server is given this server's URL."""

    def __init__(self, api: Api, kubelets: Kubelets, directory: Path) -> None:
        super().__init__((HOST, free_port()), _Handler)
        self.has_failed = False
        self._api = api
        self._kubelets = kubelets
        self._certificate = directory / "cert"
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain(self._certificate, directory / "key")
        self.socket = tls.wrap_socket(self.socket, server_side=True)
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def close(self) -> None:
        self.shutdown()
        self.server_close()

    def register(self, configuration: Json) -> None:
        client = {
            "url": f"https://{HOST}:{self.server_port}/",
            "caBundle": base64.b64encode(self._certificate.read_bytes()).decode(),
        }
        hooks = [hook | {"clientConfig": client} for hook in configuration["webhooks"]]
        self._api.create(configuration | {"webhooks": hooks})

    def has_endpoint(self) -> bool:
        pods = self._api.request("GET", f"/api/v1/namespaces/{NAMESPACE}/pods")["items"]
        return any(
            is_ready(pod) and not is_terminating(pod) and pod["spec"]["nodeName"] in self._kubelets.alive
            for pod in pods
        )


class _Handler(BaseHTTPRequestHandler):
    server: Webhook

    def do_POST(self) -> None:
        review = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        if not self.server.has_endpoint():
            self.server.has_failed = True
            self.send_error(HTTPStatus.SERVICE_UNAVAILABLE)
            return
        request = review.pop("request")
        body = json.dumps(review | {"response": {"uid": request["uid"], "allowed": True}}).encode()
        self.send_response(HTTPStatus.OK)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *_: object) -> None:
        """Keep requests out of the harness's output."""


def with_service(dump: str) -> str:
    """Return a dump whose webhooks name the Service for which the URL stands."""
    document = json.loads(dump)
    hooks = [hook for item in document["items"] for hook in item.get("webhooks", [])]
    for hook in hooks:
        hook["clientConfig"] = {"service": {"namespace": NAMESPACE, "name": NAME, "port": 443}}
    return json.dumps(document, indent=4) if hooks else dump
